lab 11, every-schedule
# Why a configuration becomes the current one only when its shards have arrived. G1 serves shard 0. Go on with the right arrow key.
C1: perform {"shard":0,"operation":{"op":"append","key":"x","value":"a"}}
C1 and R exchange messages
C1 and G1 exchange messages
# C1 has read in the register R that G1 serves the shard, and G1 has done its command. The value of x is a.
M1: changeTo {"number":2,"shards":["G2"]}
M1 → R  Read id=0.1
R → M1  Stands value={"current":{"number":1,"shards":["G1"]},"next":null} version=0 ageMs=0 id=0.1
M1 → R  Write value=… version=0 id=0.2
R → M1  Written isWritten=true id=0.2
# M1 is to bring the shard to G2. First of all it writes that configuration 2 is the next one. Nothing has moved yet.
M1 → R  Read id=0.3
R → M1  Stands value=… version=1 ageMs=0 id=0.3
M1 → G1  Freeze shard=0 number=2 id=0.4
G1 → M1  Frozen data=… id=0.4
# G1 has stopped serving the shard, and M1 has all that was in it.
crash M1
# M1 crashes. What it has sent to G2 may get lost: then no group has the shard.
# Had M1 made configuration 2 the current one already, everybody would believe that G2 has the shard. Nobody would look for something to finish, and the next move would take an empty shard away from G2. The a would be lost.
M2: changeTo {"number":2,"shards":["G2"]}
M2 → R  Read id=0.1
R → M2  Stands value=… version=1 ageMs=0 id=0.1
# M2 reads that 1 is the current configuration, and 2 the next one. So somebody has begun, and has not finished.
M2 → G1  Freeze shard=0 number=2 id=0.2
G1 → M2  Frozen data=… id=0.2
# G1 has frozen the shard already. It tells M2 the same as M1.
M2 → G2  Install shard=0 number=2 data=… id=0.3
G2 → M2  Installed id=0.3
# G2 has the shard, and serves it.
M2 → G1  Drop shard=0 number=2 id=0.4
G1 → M2  Dropped id=0.4
M2 → R  Write value={"current":{"number":2,"shards":["G2"]},"next":null} version=1 id=0.5
R → M2  Written isWritten=true id=0.5
# Only now configuration 2 becomes the current one.
C1: perform {"shard":0,"operation":{"op":"append","key":"x","value":"b"}}
C1 and G1 exchange messages
# C1 still asks G1, and is refused.
a timer of C1 rings
C1 and R exchange messages
# After a short rest C1 reads the register, and finds G2.
C1 and G2 exchange messages
# G2 does the command. The a was there: x is ab.
