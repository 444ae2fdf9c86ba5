lab 9, every-schedule
# Paxos: how two proposers can block each other forever.
S1: propose {"value":"tea"}
# S1 proposes tea. It starts ballot 1, and asks the others for a promise.
S1 → S3  Prepare ballot=1
S3 → S1  Promised ballot=1 accepted=null
# S3 promises, which makes a majority with S1. Now S1 asks them to accept tea.
S2: propose {"value":"milk"}
# S2 proposes milk, and starts ballot 2.
S2 → S3  Prepare ballot=2
S3 → S2  Promised ballot=2 accepted=null
# S3 makes a promise for ballot 2. From now on it refuses earlier ballots.
S1 → S3  Accept ballot=1 value=tea
S3 → S1  Refused ballot=1 promised=2
# S1's request arrives too late, and S3 refuses it.
S1: propose {"value":"tea"}
# So S1 starts another ballot, with a higher number.
S1 → S3  Prepare ballot=4
S3 → S1  Promised ballot=4 accepted=null
S2 → S3  Accept ballot=2 value=milk
S3 → S2  Refused ballot=2 promised=4
# Now S2 is too late.
S2: propose {"value":"milk"}
S2 → S3  Prepare ballot=5
# This can go on forever. No rule is broken, but nothing is chosen. A random wait before each retry lets one proposer finish.
