lab 6, 3 servers
# How timers replace a crashed leader (§5.2). The arc around each server is the time left on its election timer.
S1's timer fires
# S1's timer fires first. It becomes a candidate, and asks for votes.
S1 and S2 exchange messages
S1 and S3 exchange messages
# S1 wins term 1. Like every new leader, it first commits an empty entry, a no-op (§8).
submit x to S1
S1 and S2 exchange messages
S1 and S3 exchange messages
# A client submits "x". S1 sends it to both followers at once, and commits it.
S1's timer fires
S1 and S2 exchange messages
S1 and S3 exchange messages
# An idle leader sends heartbeats. Each one restarts a follower's election timer.
crash S1
# S1 crashes, and the heartbeats stop.
S3's timer fires
# S3's timer fires. It starts an election for term 2.
S3 and S2 exchange messages
# S2 votes for S3, which makes a majority. The cluster has a leader again, and "x" is safe.
start S1
S3 and S1 exchange messages
# S1 restarts, and follows the new leader.
