story 5033
nodes 3 1
conf appendonly yes
begin
  took 2066
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A
  B sees as A
  C sees as A
  D sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master history=2
  C is ok size=3 epoch=3 master history=3
  D is ok size=3 epoch=3 slave history=1
  A has
  B has
  C has
  D has
C SET {a}s 87 ; A SET {b}n 72 ; B SET {c}s 43 ; C RPUSH {d}l 98 29 96 ; C SET {e}s 18 ; A SET {f}s 54
  = +OK
  = +OK
  = +OK
  = :3
  = +OK
  = +OK
  took 191
  A has {b}n=$72; {f}s=$54
  B has {c}s=$43
  C has {a}s=$87; {d}l=*3 $98 $29 $96; {e}s=$18
  D has as A
C DEBUG CHANGE-REPL-ID
  = +OK
  took 228
A CLUSTER FAILOVER TAKEOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 173
C MULTI ; C HSET {e}h f61 56 ; C MGET {e}s {e}n ; C DISCARD
  = +OK
  = +QUEUED
  = +QUEUED
  = +OK
  took 190
A waiting BZPOPMIN {b}w 0
  took 158
  A is ok size=3 epoch=3 master replicas=1 history=1; client waits
C CLUSTER FAILOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 805
A kill
  took 2940
  A sees
  B sees A primary 1 fail, B primary 2 5461-10921, C primary 3 10922-16383, D primary 4 0-5460
  C sees as B
  D sees as B
  A is down; client disconnected
  B is ok size=3 epoch=4 master history=1
  C is ok size=3 epoch=4 master history=2
  D is ok size=3 epoch=4 master history=3 before=4
  A has
  D has {b}n=$72; {f}s=$54
A kill ; A start
  took 1731
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460
  B sees as A
  C sees as A
  D sees as A
  A is ok size=3 epoch=3 slave history=1; client disconnected
  B is ok size=3 epoch=3 master history=2
  C is ok size=3 epoch=3 master history=3
  D is ok size=3 epoch=3 master replicas=1 history=1 before=4
  A has {b}n=$72; {f}s=$54
  D has as A
D CLUSTER FAILOVER TAKEOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 440
pause 6000
  took 6236
