lab 8, every-schedule
# How to count tokens while they keep moving. Three servers have 5 tokens each.
S1: sendTokens {"to":"S2","count":2}
# S1 sends two tokens to S2, and has 3 left.
S2: startSnapshot {"snapshot":"A"}
# S2 starts snapshot A. It records its 5 tokens, and sends a marker on each link.
S2: sendTokens {"to":"S3","count":1}
# S2 keeps working, and sends a token to S3. The token follows the marker, so it counts as one of S2's 5.
S1 → S2  Tokens count=2 number=1
# The two tokens arrive. S2 has had no marker from S1 yet, so it records them as in flight.
S2 → S1  Marker snapshot=A number=1
# S1 gets its first marker. It records its 3 tokens, and sends its own markers.
S1 → S2  Marker snapshot=A number=2
# S1's marker reaches S2. Anything that follows on this link is not part of the snapshot.
S2 → S3  Marker snapshot=A number=1
S2 → S3  Tokens count=1 number=2
# S3 records 5 tokens. The sixth arrives after the marker, so it is not counted twice.
S1 and S3 exchange messages
# S1 and S3 get each other's markers. No token was in flight between them.
S2 and S3 exchange messages
# All markers have arrived. The snapshot has 3, 5 and 5 tokens, plus 2 in flight: all 15.
