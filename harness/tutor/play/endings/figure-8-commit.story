lab 4, 5 servers
# S3 gets "a"
lose all messages
submit c to S1
# (e) This time S1 first appends "c", an entry from its own term 4. It is the same moment as in (c).
S1 sends AppendEntries
S1 and S2 exchange messages
# S2 gets "c". Two of five servers have it.
S1 and S3 exchange messages
# Now "c" is on a majority, so S1 commits index 3. That commits "a" with it (§5.4.2).
lose all messages
crash S1
start S5
# Again S1 crashes, and S5 comes back with "b". Can it still win?
S2 wins term 5 with the votes of S3 S4
# S5 cannot win, and S2 does. Every majority has a server with "c", which refuses a log that ends in term 3 (§5.4.1).
S2 and S5 exchange messages
# S2 replaces "b" on S5. The committed entries "a" and "c" stay for good.
