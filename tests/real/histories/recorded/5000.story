story 5000
nodes 4 2
conf appendonly yes
begin
  took 2051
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
D SET {a}s 59 ; A HSET {b}h a 36 b 72 ; B RPUSH {c}l 43 22 44 ; C SET {d}s 30 ; D SET {e}n 69 ; A SET {f}s 75
  = +OK
  = :2
  = :3
  = +OK
  = +OK
  = +OK
  took 788
  A has {b}h=*4 sorted $a $36 $b $72; {f}s=$75
  B has {c}l=*3 $43 $22 $44
  C has {d}s=$30
  D has {a}s=$59; {e}n=$69
  E has as A
  F has as B
D CLUSTER FAILOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 278
C SET {d}s 46 EX 100000
  = +OK
  took 369
  C has {d}s=$46 expires
D CLUSTER COUNTKEYSINSLOT 15363
  = :1
  took 1103
C CLIENT PAUSE 800 ALL ; C SET {d}s 1 PX 90
  = +OK
  = +OK
  took 1755
  C has
