about A primary returns with an empty disk. Redis 7.0 does not fail over.
story 1
nodes 3 3
begin
  took 2053
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master replicas=1 history=2
  C is ok size=3 epoch=3 master replicas=1 history=3
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 slave history=2
  F is ok size=3 epoch=3 slave history=3
  A has
  B has
  C has
  D has
  E has
  F has
A kill ; A start empty
  took 2315
  A sees A primary 0
  B sees B primary 2 5461-10921, C primary 3 10922-16383, D follows oldA, E follows B, F follows C, oldA at ? primary 1 noaddr unlinked 0-5460
  C sees as B
  D sees as B
  E sees as B
  F sees as B
  A is fail ok=0 size=0 epoch=0 master replicas=1 history=1
