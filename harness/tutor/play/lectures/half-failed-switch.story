lab 6, 3 servers
# On 2 November 2020, a switch at Cloudflare half failed. This story follows their report, "A Byzantine failure in the real world".
S3 stands for election
S3 and S1 exchange messages
S3 and S2 exchange messages
# Their servers ran etcd, a store built on Raft. Ours run plain Raft, and we chose the terms, writes and timing. S3 leads.
cut S1 and S3
# The switch drops traffic between S1 and the leader. We simplify that to a cut link. Both can still reach S2.
submit x to S3
S3 and S2 exchange messages
# S3 and S2 are a majority, so they commit "x". It looks as if the cluster can do without that link.
S1 stands for election
# But S1 hears no heartbeats. It starts an election for term 2.
S1 and S2 exchange messages
# S2 refuses its vote, because S1 lacks "x". It still moves to term 2, as Figure 2 requires.
S3's timer fires
S3 and S2 exchange messages
# S2 answers the next heartbeat with term 2, so S3 steps down. Every server is up, and none can accept a write.
S3 stands for election
S3 and S2 exchange messages
# S3 wins term 3 with S2's vote. S1 cannot hear this leader either.
S1 stands for election
S1 and S2 exchange messages
S1 stands for election
S1 and S2 exchange messages
# S1 keeps trying. It loses term 3 and then term 4, but it takes S2 along to term 4.
S3's timer fires
S3 and S2 exchange messages
# The leader is gone again. At Cloudflare, repeated elections left etcd unable to accept writes.
S3 stands for election
S3 and S2 exchange messages
# S3 wins term 5. These wins are our simplification: the report speaks of ties, with S2 voting for S3. A win by S2 would end the cycle.
heal S1 and S3
S3's timer fires
S3 and S1 exchange messages
S3 and S2 exchange messages
# The real switch recovered after six minutes. Here S1 follows S3 again, and "x" was never in danger.
submit y to S3
S3 and S1 exchange messages
S3 and S2 exchange messages
# Writes work again. But at Cloudflare the stall had set off a database failover, which hurt the API and dashboard for over six hours.
S3's timer fires
# No server lied. Messages were only lost, and Cloudflare later agreed that this is an omission fault, not a Byzantine one.
S3 and S1 exchange messages
# Heidi Howard and Ittai Abraham discuss two fixes. With PreVote, a server asks whether it could win before it starts a new term.
S3 and S2 exchange messages
# With CheckQuorum, a leader steps down if no majority answers it. What would have helped here, and at which step?
