about a replica that hears of a failover from the old primary first stays its replica
story 2157
nodes 1 3
profile redis-8.6.2
begin
  took 2153
  A sees A primary 1 0-16383, B follows A, C follows A, D follows A
  B sees as A
  C sees as A
  D sees as A
  A is ok size=1 epoch=1 master replicas=3 history=1
  B is ok size=1 epoch=1 slave history=1
  C is as B
  D is as B
  A has
  B has
  C has
  D has
A SET {a}s 16 ; A SET {b}s 50 ; A SET {c}s 79 ; A RPUSH {d}l 27 51 37 ; A SET {e}n 86 ; A HSET {f}h a 76 b 70
  = +OK
  = +OK
  = +OK
  = :3
  = +OK
  = :2
  took 183
  A has {a}s=$16; {b}s=$50; {c}s=$79; {d}l=*3 $27 $51 $37; {e}n=$86; {f}h=*4 sorted $a $76 $b $70
  B has as A
  C has as A
  D has as A
A CLUSTER MIGRATION IMPORT 0 16383
  = -ERR this node is already the owner of the slot range
  took 162
A CLUSTER SETSLOT 11298 STABLE
  = +OK
  took 157
D CLUSTER FAILOVER
  = +OK
  took 9988
  A sees A follows D, B follows A, C follows D, D primary 2 0-16383
  A is ok size=1 epoch=2 slave replicas=1 history=1 before=2
  B is ok size=1 epoch=2 slave history=1 before=2
  D is ok size=1 epoch=2 master replicas=2 history=1 before=2
  B has {a}s=-MOVED 15495 @atD; {b}s=-MOVED 3300 @atD; {c}s=-MOVED 7365 @atD; {d}l=-MOVED 11298 @atD; {e}n=-MOVED 15363 @atD; {f}h=-MOVED 3168 @atD
