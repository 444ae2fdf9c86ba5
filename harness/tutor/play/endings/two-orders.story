lab 5, 3 servers
# S1 and S2 both ask
S2 → S3  RequestVote t1
# (b) This time S2's request arrives first. S3 votes for S2.
S1 → S3  RequestVote t1
S3 → S2  RequestVoteResults t1 granted
# S2 wins. Is there an order in which both win? To be sure, a program has to visit every state.
