lab 5, 3 servers
# The order of events decides what a system does. Three servers choose a leader, and each has one vote.
S1 stands for election
S2 stands for election
# S1 and S2 both ask for votes. This picture is one state. Each message that could arrive next is an event.
S1 → S3  RequestVote t1
# (a) S1's request reaches S3 first. That event leads to a new state, in which S3 has voted for S1.
S2 → S3  RequestVote t1
S3 → S1  RequestVoteResults t1 granted
# S1 wins with two votes. Now we go back, and swap just two events.
