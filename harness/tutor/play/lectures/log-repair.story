lab 3, 3 servers
S1 begins with the log 1 1 3 3
S2 begins with the log 1
S3 begins with the log 1 1 2 2 2
# How a leader repairs its followers' logs (§5.3). S2 is missing entries, and S3 has wrong ones. Each number is an entry's term.
appoint S1 leader of term 4
# S1 becomes leader. It guesses that both followers are up to date, so nextIndex starts at 5.
lose all messages
S1 sends AppendEntries
S1 → S2  AppendEntries t4 prev 4/3 []
# S1 asks S2 whether it has an entry from term 3 at index 4. It does not, so it refuses.
S1 and S2 exchange messages
# S1 moves nextIndex back until the logs agree, and sends the rest. Now matchIndex for S2 is 4.
S1 → S3  AppendEntries t4 prev 4/3 []
# S3 refuses too. It has an entry at index 4, but from term 2.
S1 and S3 exchange messages
# S3 replaces its entries from term 2 with the leader's. All three logs match.
