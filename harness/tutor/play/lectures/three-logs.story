lab 3, 3 servers
# Each server keeps a log: a numbered list of commands. Raft's job is to make all three logs the same.
appoint S1 leader of term 1
submit a to S1
# The leader, S1, appends "a" at index 1. The small number is the term in which the entry was created.
lose all messages
S1 sends AppendEntries
S1 and S2 exchange messages
S1 and S3 exchange messages
# S1 sends the entry to its followers. They append it too.
submit b to S1
submit c to S1
lose all messages
crash S1
# S1 appends "b" and "c", and crashes. No other server has those entries.
appoint S2 leader of term 2
submit d to S2
lose all messages
S2 sends AppendEntries
S2 and S3 exchange messages
# S2 takes over in term 2, and puts "d" at index 2.
lose all messages
start S1
# S1 is back, and its log conflicts with the leader's. Its entry at index 2 has a different term.
S2 sends AppendEntries
S2 and S1 exchange messages
S2 and S3 exchange messages
# S1 removes the conflicting entry and everything after it. It keeps "a" and appends "d", so the logs match again.
