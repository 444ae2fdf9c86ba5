lab 7, a-follower-that-was-cut-off-for-long-is
# How a snapshot keeps a log short (§7). These servers take one after every five entries.
S1's timer fires
S1 and S2 exchange messages
S1 and S3 exchange messages
crash S3
# S1 wins term 1, and S3 crashes.
submit a to S1
submit b to S1
submit c to S1
S1 and S2 exchange messages
# S1 and S2 are a majority, so they keep committing entries.
submit d to S1
S1 and S2 exchange messages
# S1 has applied five entries. It replaces them with a snapshot of the state that they produced.
lose all messages
start S3
# S3 is back, and needs the entries from index 2 on. But S1 has discarded them.
S1's timer fires
S1's timer fires
S1's timer fires
S1's timer fires
S1 and S2 exchange messages
# S1 sends its snapshot instead.
S1 and S3 exchange messages
# S3 replaces its log with the snapshot. It has caught up with one message.
