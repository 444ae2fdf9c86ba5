lab 11, every-schedule
# Why a configuration takes effect only after its shards have moved. Group G1 serves shard 0.
C1: perform {"shard":0,"operation":{"op":"append","key":"x","value":"a"}}
C1 and R exchange messages
C1 and G1 exchange messages
# Client C1 learns from the register, R, that G1 serves the shard. G1 runs its command, and x is now "a".
M1: changeTo {"number":2,"shards":["G2"]}
M1 → R  Read id=0.1
R → M1  Stands value={"current":{"number":1,"shards":["G1"]},"next":null} version=0 ageMs=0 id=0.1
M1 → R  Write value=… version=0 id=0.2
R → M1  Written isWritten=true id=0.2
# M1 starts to move the shard to G2. First it records configuration 2 as the next one. Nothing has moved yet.
M1 → R  Read id=0.3
R → M1  Stands value=… version=1 ageMs=0 id=0.3
M1 → G1  Freeze shard=0 number=2 id=0.4
G1 → M1  Frozen data=… id=0.4
# G1 stops serving the shard, and gives M1 the shard's data.
crash M1
# M1 crashes before G2 has the data.
# If configuration 2 were already current, nobody would finish the move, and "a" would be lost.
M2: changeTo {"number":2,"shards":["G2"]}
M2 → R  Read id=0.1
R → M2  Stands value=… version=1 ageMs=0 id=0.1
# M2 reads that configuration 1 is current and 2 is next. So a move was started, but not finished.
M2 → G1  Freeze shard=0 number=2 id=0.2
G1 → M2  Frozen data=… id=0.2
# G1 has already frozen the shard. It gives M2 the same data that it gave M1.
M2 → G2  Install shard=0 number=2 data=… id=0.3
G2 → M2  Installed id=0.3
# G2 has the shard, and serves it.
M2 → G1  Drop shard=0 number=2 id=0.4
G1 → M2  Dropped id=0.4
M2 → R  Write value={"current":{"number":2,"shards":["G2"]},"next":null} version=1 id=0.5
R → M2  Written isWritten=true id=0.5
# Only now does configuration 2 become current.
C1: perform {"shard":0,"operation":{"op":"append","key":"x","value":"b"}}
C1 and G1 exchange messages
# C1 still asks G1, and is refused.
C1's timer fires
C1 and R exchange messages
# After a short wait, C1 reads the register again and finds G2.
C1 and G2 exchange messages
# G2 runs the command. The "a" has survived the move, so x is "ab".
