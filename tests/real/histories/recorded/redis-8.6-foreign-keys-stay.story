about keys in a slot without an owner are not evicted
story 2903
nodes 3 2
profile redis-8.6.2
conf cluster-require-full-coverage no
begin
  took 2172 +90
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master replicas=1 history=2
  C is ok size=3 epoch=3 master history=3
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 slave history=2
  A has
  B has
  C has
  D has
  E has
C RPUSH {a}l 84 11 18 ; A SET {b}s 57 ; B SET {c}s 80 ; C HSET {d}h a 87 b 69 ; C SET {e}n 56 ; A RPUSH {f}l 42 49 60
  = :3
  = +OK
  = +OK
  = :2
  = +OK
  = :3
  took 166 +70
  A has {b}s=$57; {f}l=*3 $42 $49 $60
  B has {c}s=$80
  C has {a}l=*3 $84 $11 $18; {d}h=*4 sorted $a $87 $b $69; {e}n=$56
  D has as A
  E has as B
A CLUSTER ADDSLOTS 3300
  = -ERR Slot 3300 is already busy
  took 156 +22
D CLUSTER FAILOVER
  = +OK
  took 257 +85
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B
  A is ok size=3 epoch=3 slave history=1 before=2
  B is ok size=3 epoch=3 master replicas=1 history=3
  C is ok size=3 epoch=3 master history=4
  D is ok size=3 epoch=3 master replicas=1 history=1 before=2
  E is ok size=3 epoch=3 slave history=3
D SET {f}s 75 ; D APPEND {f}s 57 ; D SET {f}s 6 PX 120
  = +OK
  = :4
  = +OK
  took 376 +109
C CLUSTER DELSLOTSRANGE 10922 16383
  = +OK
  took 162 +55
  C sees A follows D, B primary 1 5461-10921, C primary 2, D primary 3 0-5460, E follows B
  C is ok ok=10922 size=2 epoch=3 master history=4
  C has (DBSIZE 3)
C SET {d}n 1 EX 100000 ; C CONFIG SET replica-ignore-maxmemory no ; C CONFIG SET maxmemory-policy allkeys-lru maxmemory 1 ; pause 50 ; C EXPIRE {d}h 50000
  = -CLUSTERDOWN Hash slot not served
  = +OK
  = +OK
  = -CLUSTERDOWN Hash slot not served
  took 13041 +7291
