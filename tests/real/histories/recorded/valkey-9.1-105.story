story 105
nodes 2 2
profile valkey-9.1.0
conf appendonly yes
conf save 3600 1
begin
  took 2053
  A sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B
  B sees as A
  C sees as A
  D sees as A
  A is ok size=2 epoch=2 master replicas=1 history=1
  B is ok size=2 epoch=2 master replicas=1 history=2
  C is ok size=2 epoch=2 slave history=1
  D is ok size=2 epoch=2 slave history=2
  A has
  B has
  C has
  D has
B RPUSH {a}l 21 68 61 ; A SET {b}s 60 ; A HSET {c}h a 68 b 95 ; B SET {d}n 83 ; B HSET {e}h a 31 b 53 ; A RPUSH {f}l 90 13 54
  = :3
  = +OK
  = :2
  = +OK
  = :2
  = :3
  took 158
  A has {b}s=$60; {c}h=*4 sorted $a $68 $b $95; {f}l=*3 $90 $13 $54
  B has {a}l=*3 $21 $68 $61; {d}n=$83; {e}h=*4 sorted $a $31 $b $53
  C has as A
  D has as B
A LRANGE {f}l 0 -1 ; A RPUSH {f}l 79 45
  = *3   $90   $13   $54
  = :5
  took 150
  A has {b}s=$60; {c}h=*4 sorted $a $68 $b $95; {f}l=*5 $90 $13 $54 $79 $45
D CLUSTER SET-CONFIG-EPOCH 1
  = -ERR The user can assign a config epoch only when the node does not know any other node.
  took 151
D CONFIG SET cluster-replica-no-failover yes
  = +OK
  took 502
  A sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B fail nofailover
C SHUTDOWN ; D SHUTDOWN
  = no answer
  = no answer
  took 1465
  A sees A primary 1 0-8191, B primary 2 8192-16383, C follows A fail, D follows B fail nofailover
  C sees
  D sees
  A is ok size=2 epoch=2 master history=1
  B is ok size=2 epoch=2 master history=2
  C is down
  D is down
  C has
  D has
A stop ; pause 200 ; A continue
  took 357
pause 6000
  took 6159
