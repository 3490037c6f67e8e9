about scenarios/incidents/forgotten-node.lua: all nodes that run forget F; D, which was off, brings it back; then all forget it
story 9004
nodes 3 3
conf cluster-allow-replica-migration no
begin
  took 2052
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
F CLUSTER REPLICATE @idA
  = +OK
  took 258
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows A
  A is ok size=3 epoch=3 master replicas=2 history=1
  C is ok size=3 epoch=3 master history=3
  F is as D
D kill
  took 1365
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A fail, E follows B, F follows A
  D sees
  A is ok size=3 epoch=3 master replicas=1 history=1
  D is down
  F is ok size=3 epoch=3 slave history=1
A CLUSTER FORGET @idF ; B CLUSTER FORGET @idF ; C CLUSTER FORGET @idF ; E CLUSTER FORGET @idF
  = +OK
  = +OK
  = +OK
  = +OK
  took 259
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A fail, E follows B
  F sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A fail, E follows B, F follows A
pause 70000
  took 70228
D start
  took 542
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows A
  D sees as A
  F sees as A
  A is ok size=3 epoch=3 master replicas=2 history=1
  D is ok size=3 epoch=3 slave history=1
  F is as D
A CLUSTER FORGET @idF ; B CLUSTER FORGET @idF ; C CLUSTER FORGET @idF ; D CLUSTER FORGET @idF ; E CLUSTER FORGET @idF ; F CLUSTER RESET
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  took 189
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B
  F sees F primary 0
  A is ok size=3 epoch=3 master replicas=1 history=1
  F is fail ok=0 size=0 epoch=3 master history=4 before=1
F kill
  took 153
  F sees
  F is down
pause 70000
  took 70228
