about a demoted primary whose header has an old epoch keeps its slots
story 2076
nodes 3 1
profile redis-8.6.2
empty 1
conf cluster-require-full-coverage no
conf cluster-allow-replica-migration no
begin
  took 2153
  A sees A primary 1, B primary 2 0-8191, C primary 3 8192-16383, D follows A
  B sees as A
  C sees as A
  D sees as A
  A is ok size=2 epoch=3 master replicas=1 history=1
  B is ok size=2 epoch=3 master history=2
  C is ok size=2 epoch=3 master history=3
  D is ok size=2 epoch=3 slave history=1
  A has
  B has
  C has
  D has
C SET {a}s 85 ; B RPUSH {b}l 49 39 14 ; B SET {c}s 7 ; C SET {d}s 4 ; C RPUSH {e}l 29 86 5 ; B SET {f}s 41
  = +OK
  = :3
  = +OK
  = +OK
  = :3
  = +OK
  took 175
  B has {b}l=*3 $49 $39 $14; {c}s=$7; {f}s=$41
  C has {a}s=$85; {d}s=$4; {e}l=*3 $29 $86 $5
D CLUSTER FAILOVER
  = +OK
  took 173
D CONFIG SET cluster-require-full-coverage no
  = +OK
  took 168
A CLUSTER MEET @ipC @portC @busC
  = +OK
  took 358
D CLUSTER BUMPEPOCH ; D CLUSTER DELSLOTSRANGE 8192 16383 ; D CLUSTER ADDSLOTSRANGE 8192 16383
  = +BUMPED 4
  = +OK
  = +OK
  took 10510
  A sees A primary 1, B primary 2 0-8191, C follows D, D follows A
  C sees A primary 1, B primary 2 0-8191, C follows D, D follows A 8192-16383
  D sees as C
  A is ok ok=8192 size=1 epoch=3 master replicas=1 history=1
  B is ok ok=8192 size=1 epoch=3 master history=2
  C is ok size=1 epoch=3 slave history=1
  D is ok size=1 epoch=3 slave replicas=1 history=1
  C has
