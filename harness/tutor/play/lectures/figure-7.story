lab 5, 7 servers
S1 begins with the log 1 1 1 4 4 5 5 6 6 6
S2 begins with the log 1 1 1 4 4 5 5 6 6
S3 begins with the log 1 1 1 4
S4 begins with the log 1 1 1 4 4 5 5 6 6 6 6
S5 begins with the log 1 1 1 4 4 5 5 6 6 6 7 7
S6 begins with the log 1 1 1 4 4 4 4
S7 begins with the log 1 1 1 2 2 2 3 3 3 3 3
# Figure 7: the logs that a new leader may find on its followers.
S1 stands for election
# S2 to S7 are the figure's followers (a) to (f). S5 led term 7, so S1 needs a later one.
lose all messages
S1 stands for election
# Term 8. S1 asks for votes, and says where its log ends: index 10, term 6.
S1 → S2  RequestVote t8
# S2 lacks the last entry. S1 is more up to date, and gets its vote (§5.4.1).
S1 → S3  RequestVote t8
# S3 is even further behind, and votes for S1 too.
S1 → S5  RequestVote t8
# S5 refuses. Its log ends in term 7, so it is more up to date than S1's.
S1 → S6  RequestVote t8
# S6 has entries from term 4 that nobody else has. But S1's log ends in a later term, so S6 votes for it.
S2 → S1  RequestVoteResults t8 granted
S3 → S1  RequestVoteResults t8 granted
S6 → S1  RequestVoteResults t8 granted
# Four votes of seven: S1 leads term 8. Now every log has to match its own.
submit x to S1
# S1 appends "x" at index 11. When a follower refuses, S1 tries an earlier index, until the logs agree.
lose all messages
S1 sends AppendEntries
S1 and S2 exchange messages
# S2 only lacked entries, and gets them. It is follower (a) of the figure.
S1 and S3 exchange messages
# S3 lacked seven entries. S1 has gone back to index 4 to find where they agree.
S1 and S4 exchange messages
# S4 had an extra entry from term 6, and loses it. Four of seven servers have "x" now.
S1 and S5 exchange messages
# S5 loses its two entries from term 7. They were never committed.
S1 and S6 exchange messages
# S6 loses two entries from term 4, and gets what it lacked.
S1 and S7 exchange messages
# S7 loses all its entries from terms 2 and 3. Now every log matches the leader's (§5.3).
