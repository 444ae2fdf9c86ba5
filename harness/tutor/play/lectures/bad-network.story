lab 3, 3 servers
# A network can lose, delay and duplicate messages. It can also cut a server off. Raft has to survive all four.
appoint S1 leader of term 1
submit a to S1
lose all messages
S1 sends AppendEntries
# S1 sends the entry "a" to S2 and S3. Each dot is a message in flight.
S1 and S2 exchange messages
# Delay: S2 has already answered, but the message to S3 is still in flight.
lose all messages
# Loss: that message never arrives. Nobody tells S1.
S1 sends AppendEntries
S1 and S3 exchange messages
S1 and S2 exchange messages
# S1 has had no answer from S3, so it sends the entry again. This time it arrives.
S1 → S2  AppendEntries t1 prev 0/0 [1/1]
# Duplication: S2 gets the first message a second time. It answers again, but stores "a" only once.
cut S1 and S3
cut S2 and S3
submit b to S1
S1 sends AppendEntries
S1 and S2 exchange messages
S1 and S3 exchange messages
# Partition: S3 is cut off. Only S2 gets the next entry, "b".
heal S1 and S3
heal S2 and S3
S1 sends AppendEntries
S1 and S3 exchange messages
S1 and S2 exchange messages
# The links are back, and S3 catches up.
