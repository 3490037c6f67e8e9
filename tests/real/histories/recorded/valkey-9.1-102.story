story 102
nodes 4 2
profile valkey-9.1.0
begin
  took 2052
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows A, F follows B
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=4 epoch=4 master replicas=1 history=1
  B is ok size=4 epoch=4 master replicas=1 history=2
  C is ok size=4 epoch=4 master history=3
  D is ok size=4 epoch=4 master history=4
  E is ok size=4 epoch=4 slave history=1
  F is ok size=4 epoch=4 slave history=2
  A has
  B has
  C has
  D has
  E has
  F has
D SET {a}n 97 ; A SET {b}n 89 ; B SET {c}n 28 ; C SET {d}n 91 ; D SET {e}s 33 ; A HSET {f}h a 80 b 35
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  = :2
  took 157
  A has {b}n=$89; {f}h=*4 sorted $a $80 $b $35
  B has {c}n=$28
  C has {d}n=$91
  D has {a}n=$97; {e}s=$33
  E has as A
  F has as B
D kill ; pause 200 ; D start
  took 2511
  D has
F SHUTDOWN NOSAVE
  = no answer
  took 1465
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows A, F follows B fail
  F sees
  B is ok size=4 epoch=4 master history=2
  F is down
  F has
E CLUSTER FAILOVER
  = +OK
  took 253
  A sees A follows E, B primary 1 4096-8191, C primary 2 8192-12287, D primary 3 12288-16383, E primary 4 0-4095, F follows B fail
  A is ok size=4 epoch=4 slave history=1 before=2
  B is ok size=4 epoch=4 master history=3
  C is ok size=4 epoch=4 master history=4
  D is ok size=4 epoch=4 master history=5
  E is ok size=4 epoch=4 master replicas=1 history=1 before=2
F kill ; F start
  took 294
  A sees A follows E, B primary 1 4096-8191, C primary 2 8192-12287, D primary 3 12288-16383, E primary 4 0-4095, F follows B
  F sees as A
  B is ok size=4 epoch=4 master replicas=1 history=3
  F is ok size=4 epoch=4 slave history=3
  F has as B
C CLUSTER FAILOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 150
