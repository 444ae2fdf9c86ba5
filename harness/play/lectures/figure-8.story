lab 5, 5 servers
S1 begins with the log 1
S2 begins with the log 1
S3 begins with the log 1
S4 begins with the log 1
S5 begins with the log 1
# Figure 8: why a leader counts copies of entries of its own term only. Go on with the right arrow key.
S1 stands for election
S1 → S2  RequestVote t2
S1 → S3  RequestVote t2
S2 → S1  RequestVoteResults t2 granted
S3 → S1  RequestVoteResults t2 granted
# S1 leads term 2.
submit a to S1
# It appends "a" at index 2.
S1 sends AppendEntries
S1 → S2  AppendEntries t2 prev 1/1 [2/2]
# (a) Only S2 gets it: two of five servers have "a".
crash S1
# (b) S1 crashes. The answer of S2 never counts.
S5 stands for election
# Its first try is for term 2, in which S3 has voted for S1.
S5 stands for election
S5 → S3  RequestVote t3
S5 → S4  RequestVote t3
S3 → S5  RequestVoteResults t3 granted
S4 → S5  RequestVoteResults t3 granted
# S3 and S4 do not know of "a", so S5 is good enough for them. It leads term 3.
submit b to S5
# It appends "b" at index 2, where S1 and S2 have "a".
crash S5
start S1
# (c) S5 crashes before anybody hears of "b", and S1 is back.
S1 stands for election
S1 stands for election
S1 → S2  RequestVote t4
S1 → S3  RequestVote t4
S2 → S1  RequestVoteResults t4 granted
S3 → S1  RequestVoteResults t4 granted
# S1 leads term 4, and goes on telling the others about "a".
S1 sends AppendEntries
100 ms pass
# S2, S3 and S4 have "a" now: a majority. May S1 call it committed? It counts no copies of entries of earlier terms (§5.4.2), so commitIndex stays.
crash S1
start S5
# (d) S1 crashes, and S5 comes back with "b".
S5 stands for election
S5 stands for election
100 ms pass
# Its last entry is of term 3, and "a" is of term 2: S5 is more up to date, and wins. What had a majority is overwritten. Had S1 called it committed, it would be lost now.
# (e) If S1 had put a new entry of its own term 4 on a majority in (c), S5 could not have won, and "a" would have been committed with that entry.
