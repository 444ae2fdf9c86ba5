lab 6, 3 servers
# Why a leader cannot simply answer a read (§8).
S1's timer fires
# S1's election timer fires. It asks for votes.
S1 and S2 exchange messages
S1 and S3 exchange messages
# S1 leads term 1.
submit x to S1
S1 and S2 exchange messages
S1 and S3 exchange messages
# S1 commits "x". Everybody has it.
cut S1 and S2
cut S1 and S3
# S1 is cut off, and does not know it.
S2's timer fires
S2 and S3 exchange messages
# S2 wins term 2. S1 still believes that it leads term 1.
submit y to S2
S2 and S3 exchange messages
# S2 commits "y". S1 has never heard of it.
S1: read
# A client asks S1. If S1 answered from its own state, the client would not see "y".
S1's timer fires
# S1 first asks the others whether it still leads. Nobody answers, so the read waits.
heal S1 and S2
heal S1 and S3
S1's timer fires
S1 and S3 exchange messages
# S1 learns of term 2, and steps down. It refuses the read, so the client can try another server.
