lab 5, 5 servers
# S3 gets "a"
lose all messages
submit c to S1
# (e) This time S1 first appends "c", an entry from its own term 4. It is the same moment as in (c).
S1 sends AppendEntries
S1 and S2 exchange messages
# S2 gets "c". Two of five servers have it.
S1 and S3 exchange messages
# Now "c" is on a majority, so S1 commits index 3. That commits "a" with it (§5.4.2).
lose all messages
crash S1
start S5
# Again S1 crashes, and S5 comes back with "b". Can it still win?
S5 stands for election
lose all messages
S5 stands for election
S5 → S2  RequestVote t5
S5 → S3  RequestVote t5
S5 → S4  RequestVote t5
# S2 and S3 refuse their votes. Their last entry is from term 4, and S5's is from term 3 (§5.4.1).
S2 → S5  RequestVoteResults t5 refused
S3 → S5  RequestVoteResults t5 refused
S4 → S5  RequestVoteResults t5 granted
# S5 has two of five votes, and cannot win. Every majority has a server with "c".
lose all messages
S2 stands for election
S2 → S3  RequestVote t6
S2 → S5  RequestVote t6
S3 → S2  RequestVoteResults t6 granted
S5 → S2  RequestVoteResults t6 granted
S2 and S5 exchange messages
# S2 wins term 6, and replaces "b" on S5. The committed entries "a" and "c" stay for good.
