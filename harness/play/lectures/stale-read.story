lab 6, 3 servers
# Why a leader may not simply answer a read (section 8). Go on with the right arrow key.
a timer of S1 rings
# The election timer of S1 runs out. It asks for votes.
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
a timer of S2 rings
S2 and S3 exchange messages
# S2 wins term 2. S1 still takes itself for the leader of term 1.
submit y to S2
S2 and S3 exchange messages
# S2 commits "y". S1 has never heard of it.
S1: read
# A client asks S1. If S1 answered from what it holds, the client would not see "y".
a timer of S1 rings
# S1 first asks the others whether it still leads. Nobody answers, so the read waits.
heal S1 and S2
heal S1 and S3
a timer of S1 rings
S1 and S3 exchange messages
# S1 hears of term 2, and steps down. It sends the client to somebody else.
