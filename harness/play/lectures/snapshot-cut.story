lab 8, every-schedule
# Global snapshots: how servers that never stop are counted. Three servers have 5 tokens each. Go on with the right arrow key.
S1: sendTokens {"to":"S2","count":2}
# Two tokens are on their way. S1 has 3 left.
S2: startSnapshot {"snapshot":"A"}
# S2 begins snapshot A: it notes its 5 tokens, and sends markers. What comes to it from now on, and was sent before the sender's cut, was under way.
S2: sendTokens {"to":"S3","count":1}
# It goes on working. This token leaves behind the marker, so it is counted with S2.
S1 → S2  Tokens count=2 number=1
# The two tokens arrive. S2 has heard no marker from S1 yet, so it notes them as under way.
S2 → S1  Marker snapshot=A number=1
# The marker is the cut of S1: it notes 3 tokens, and passes markers on.
S1 → S2  Marker snapshot=A number=2
# Behind this marker nothing of S1 belongs to the snapshot any more.
S2 → S3  Marker snapshot=A number=1
S2 → S3  Tokens count=1 number=2
# S3 notes 5 tokens. The token comes after the marker, and so is not counted a second time.
S1 and S3 exchange messages
# S1 and S3 get each other's markers. No token was under way between them.
S2 and S3 exchange messages
# All markers have arrived. The snapshot has 3, 5 and 5 tokens and 2 under way: 15, as there always were.
