lab 5, 5 servers
S1 begins with the log 1
S2 begins with the log 1
S3 begins with the log 1
S4 begins with the log 1
S5 begins with the log 1
# Figure 8: why a leader counts copies only for entries from its own term.
S1 stands for election
S1 → S2  RequestVote t2
S1 → S3  RequestVote t2
S2 → S1  RequestVoteResults t2 granted
S3 → S1  RequestVoteResults t2 granted
# S1 wins term 2. S2 and S3 have voted for it.
submit a to S1
# S1 appends "a" at index 2. So far nobody else has it.
lose all messages
S1 sends AppendEntries
S1 and S2 exchange messages
# (a) Only S2 gets "a". Two of five servers are not a majority.
lose all messages
crash S1
# (b) S1 crashes. S3, S4 and S5 have never heard of "a".
S5 stands for election
lose all messages
S5 stands for election
S5 → S3  RequestVote t3
S5 → S4  RequestVote t3
S3 → S5  RequestVoteResults t3 granted
S4 → S5  RequestVoteResults t3 granted
# S5 wins term 3. Its log is as up to date as its voters' logs.
submit b to S5
# S5 appends "b" at index 2. S1 and S2 have "a" there.
lose all messages
crash S5
start S1
# (c) S5 crashes before anyone hears about "b". S1 is back, and still has "a".
S1 stands for election
lose all messages
S1 stands for election
S1 → S2  RequestVote t4
S1 → S3  RequestVote t4
S2 → S1  RequestVoteResults t4 granted
S3 → S1  RequestVoteResults t4 granted
# S1 wins term 4. It keeps replicating "a".
S1 and S2 exchange messages
# S2 confirms that it has "a". S1 moves its matchIndex for S2 to 2.
S1 and S3 exchange messages
# S3 gets "a", so it is on a majority. May S1 commit it? No: it counts copies only for entries from its own term (§5.4.2). The next steps show why.
lose all messages
crash S1
start S5
# (d) S1 crashes, and S5 comes back with "b". Its last entry is from term 3, and "a" is from term 2.
S5 stands for election
lose all messages
S5 stands for election
S5 → S2  RequestVote t5
S5 → S3  RequestVote t5
S2 → S5  RequestVoteResults t5 granted
S3 → S5  RequestVoteResults t5 granted
# S5 wins term 5. Its last term is the later one, so even S2 and S3 vote for it (§5.4.1).
S5 and S2 exchange messages
# S5 replaces "a" on S2 with its own entry from term 3. A follower always adopts its leader's log (§5.3).
S5 and S3 exchange messages
# S3 loses "a", too. It was on three of five servers.
S5 and S4 exchange messages
start S1
S5 and S1 exchange messages
# Now "a" is gone everywhere. If S1 had committed it in (c), a committed entry would be lost. The next step goes back to (c), for the other ending.
