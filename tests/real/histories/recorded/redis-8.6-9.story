story 9
nodes 1 3
profile redis-8.6.2
begin
  took 2052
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
A SET {a}n 21 ; A RPUSH {b}l 25 6 59 ; A RPUSH {c}l 9 52 53 ; A RPUSH {d}l 54 28 35 ; A SET {e}n 86 ; A RPUSH {f}l 49 3 81
  = +OK
  = :3
  = :3
  = :3
  = +OK
  = :3
  took 152
  A has {a}n=$21; {b}l=*3 $25 $6 $59; {c}l=*3 $9 $52 $53; {d}l=*3 $54 $28 $35; {e}n=$86; {f}l=*3 $49 $3 $81
  B has as A
  C has as A
  D has as A
C CLUSTER REPLICATE @idA
  = +OK
  took 151
A CLIENT PAUSE 900 ALL ; A CLIENT UNPAUSE
  = +OK
  = +OK
  took 1076
C CONFIG SET cluster-replica-no-failover yes
  = +OK
  took 250
  A sees A primary 1 0-16383, B follows A, C follows A fail nofailover, D follows A
C CLIENT KILL TYPE master
  = :1
  took 150
D stop ; pause 700 ; D continue
  took 952
D MGET {d}s {d}n ; D GETDEL {d}n ; D MGET {d}s {d}n
  = -MOVED 11298 @atA
  = -MOVED 11298 @atA
  = -MOVED 11298 @atA
  took 150
B CLUSTER REPLICATE @idA
  = +OK
  took 153
A SET {c}s 82 PX 120 ; A RPUSH {c}l 39 63 ; A SADD {c}t 21 16 47
  = +OK
  = :5
  = :3
  took 353
  A has {a}n=$21; {b}l=*3 $25 $6 $59; {c}l=*5 $9 $52 $53 $39 $63; {c}t=*3 sorted $16 $21 $47; {d}l=*3 $54 $28 $35; {e}n=$86; {f}l=*3 $49 $3 $81
