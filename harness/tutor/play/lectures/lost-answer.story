lab 7, speed
# Why clients number their requests (§8). A client that gets no answer cannot tell whether its write happened.
S1's timer fires
S1 and S2 exchange messages
S1 and S3 exchange messages
C1: append {"key":"x","value":"a"}
C1 and S1 exchange messages
# C1 asks the leader, S1, to append "a" to x. This is its request #1.
S1 and S2 exchange messages
S1 and S3 exchange messages
# S1 commits the request, applies it, and sends its answer.
lose all messages
crash S1
# The answer is lost, and S1 crashes. C1 is still waiting.
S2's timer fires
S2 and S3 exchange messages
# S2 takes over. It has applied request #1 too.
C1's timer fires
# C1 times out, and sends the request to S2. It uses the same number.
C1 and S2 exchange messages
S2 and S3 exchange messages
C1 and S2 exchange messages
# S2 recognizes the number. It returns the earlier result, and does not append "a" to x again.
C1: get {"key":"x"}
C1 and S2 exchange messages
S2 and S3 exchange messages
C1 and S2 exchange messages
# C1 reads x, and gets "a", not "aa". The write happened exactly once.
