about DBSIZE skips foreign keys while an import task exists
story 2524
nodes 2 2
profile redis-8.6.2
begin
  took 2152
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
B SET {a}n 30 ; A SET {b}n 45 ; A RPUSH {c}l 94 86 55 ; B HSET {d}h a 64 b 93 ; B HSET {e}h a 78 b 53 ; A SET {f}s 27
  = +OK
  = +OK
  = :3
  = :2
  = :2
  = +OK
  took 170
  A has {b}n=$45; {c}l=*3 $94 $86 $55; {f}s=$27
  B has {a}n=$30; {d}h=*4 sorted $a $64 $b $93; {e}h=*4 sorted $a $78 $b $53
  C has as A
  D has as B
B subscriber SSUBSCRIBE {e}c ; B subscriber PSUBSCRIBE n* ; B waiting XREAD BLOCK 0 STREAMS {d}x 0
  took 160
  B is ok size=2 epoch=2 master replicas=1 history=2; client waits; subscriber got *3 $psubscribe $n* :1
A kill ; pause 200 ; A start
  took 2400
  A has
  C has
A SET {b}n 1 EX 100000 ; A CONFIG SET replica-ignore-maxmemory no ; A CONFIG SET maxmemory-policy volatile-lfu maxmemory 1 ; pause 50 ; A EXPIRE {b}h 50000 ; A CONFIG SET maxmemory 0
  = +OK
  = +OK
  = +OK
  = :0
  = +OK
  took 207
A CLUSTER RESET SOFT ; pause 300 ; A CLUSTER MEET @ipB @portB @busB
  = +OK
  = +OK
  took 772
  A sees A primary 1, B primary 2 8192-16383, C follows A, D follows B
  B sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B
  C sees as B
  D sees as B
  A is fail ok=8192 size=1 epoch=2 master replicas=1 history=1
B CLUSTER FAILOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 166
B CLUSTER DELSLOTSRANGE 8192 16383
  = +OK
  took 254
  B sees A primary 1 0-8191, B primary 2, C follows A, D follows B
  C sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B
  D sees as C
  B is fail ok=8192 size=1 epoch=2 master replicas=1 history=2; client got -CLUSTERDOWN The cluster is down; subscriber got *3 $psubscribe $n* :1
  B has (DBSIZE 3)
  D has {a}n=$30; {d}h=*4 sorted $a $64 $b $93; {e}h=*4 sorted $a $78 $b $53
B CLUSTER MIGRATION IMPORT 3300 3300
  = kind 3
  took 11688
  B is fail ok=8192 size=1 epoch=2 master replicas=1 history=2; migration 3300-3300 import failed; client got -CLUSTERDOWN The cluster is down; subscriber got *3 $psubscribe $n* :1
  B has
