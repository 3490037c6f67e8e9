about scenarios/incidents/closed-bus-port.lua: the replica of A gets no votes, because others do not reach its bus; later its data are too old
story 9006
nodes 3 3
conf appendonly yes
begin
  took 2300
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
A SET {f}s 1
  = +OK
  took 155
  A has {f}s=$1
  D has as A
D closes its bus
  took 152
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A closed, E follows B, F follows C
A kill ; pause 60000
  took 60232
  A sees
  B sees A primary 1 fail 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A closed, E follows B, F follows C
  C sees as B
  D sees as B
  E sees as B
  F sees as B
  A is down
  B is fail ok=10923 fail=5461 size=3 epoch=4 master replicas=1 history=1
  C is fail ok=10923 fail=5461 size=3 epoch=4 master replicas=1 history=2
  D is fail ok=10923 fail=5461 size=3 epoch=4 slave link=down history=3
  E is fail ok=10923 fail=5461 size=3 epoch=4 slave history=1
  F is fail ok=10923 fail=5461 size=3 epoch=4 slave history=2
  A has
  D has {f}s=-CLUSTERDOWN The cluster is down
B GET {f}s ; D PING
  = -CLUSTERDOWN The cluster is down
  = +PONG
  took 151
D opens its bus
  took 151
  B sees A primary 1 fail 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
D CLUSTER FAILOVER FORCE
  = +OK
  took 4154
  B sees A primary 1 fail, B primary 2 5461-10921, C primary 3 10922-16383, D primary 4 0-5460, E follows B, F follows C
  B is ok size=3 epoch=4 master replicas=1 history=1
  C is ok size=3 epoch=4 master replicas=1 history=2
  D is ok size=3 epoch=4 master history=3 before=4
  E is ok size=3 epoch=4 slave history=1
  F is ok size=3 epoch=4 slave history=2
  D has {f}s=$1
D GET {f}s
  = $1
  took 152
A start
  took 288
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F follows C
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=3 epoch=3 slave history=1
  B is ok size=3 epoch=3 master replicas=1 history=2
  C is ok size=3 epoch=3 master replicas=1 history=3
  D is ok size=3 epoch=3 master replicas=1 history=1 before=4
  E is ok size=3 epoch=3 slave history=2
  F is ok size=3 epoch=3 slave history=3
  A has {f}s=$1
  D has as A
