story 5223
nodes 3 1
conf appendonly yes
conf save 3600 1
begin
  took 2052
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
C RPUSH {a}l 18 79 12 ; A RPUSH {b}l 46 30 11 ; B HSET {c}h a 34 b 64 ; C SET {d}n 19 ; C HSET {e}h a 18 b 90 ; A SET {f}s 78
  = :3
  = :3
  = :2
  = +OK
  = :2
  = +OK
  took 167
  A has {b}l=*3 $46 $30 $11; {f}s=$78
  B has {c}h=*4 sorted $a $34 $b $64
  C has {a}l=*3 $18 $79 $12; {d}n=$19; {e}h=*4 sorted $a $18 $b $90
  D has as A
D FLUSHALL ; D CLUSTER RESET HARD
  = -READONLY You can't write against a read only replica.
  = +OK
  took 313
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, oldD at ? follows A noaddr unlinked
  D sees D primary 0
  A is ok size=3 epoch=3 master history=1
  D is fail ok=0 size=0 epoch=0 master history=4 before=1
  D has
B GETDEL {c}n
  = _
  took 236
B CLUSTER COUNTKEYSINSLOT 7365
  = :1
  took 619
B CLUSTER SETSLOT 7365 IMPORTING @idB ; B CLUSTER SETSLOT 7365 MIGRATING @idB ; B MIGRATE @ipB @portB "" 0 2000 REPLACE KEYS {c}s {c}n {c}l ; B GET {c}s ; B ASKING ; B GET {c}s
  = -ERR I'm already the owner of hash slot 7365
  = +OK
  = +NOKEY
  = _
  = +OK
  = _
  took 243
  B sees A primary 1 0-5460, B primary 2 5461-10921 [7365->-B], C primary 3 10922-16383, oldD at ? follows A noaddr unlinked
B waiting BLMOVE {c}q {c}l LEFT RIGHT 0
  took 379
  B is ok size=3 epoch=3 master history=2; client waits
D CLUSTER REPLICATE @idC
  = -ERR Unknown node @idC
  took 271
C SHUTDOWN NOSAVE
  = no answer
  took 2253
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 fail 10922-16383, oldD at ? follows A noaddr unlinked
  B sees A primary 1 0-5460, B primary 2 5461-10921 [7365->-B], C primary 3 fail 10922-16383, oldD at ? follows A noaddr unlinked
  C sees
  A is fail ok=10922 fail=5462 size=3 epoch=3 master history=1
  B is fail ok=10922 fail=5462 size=3 epoch=3 master history=2; client got -CLUSTERDOWN The cluster is down
  C is down
  D is fail ok=0 size=0 epoch=0 master history=3 before=1
  A has {b}l=-CLUSTERDOWN The cluster is down; {f}s=-CLUSTERDOWN The cluster is down
  B has {c}h=-CLUSTERDOWN The cluster is down
  C has
D CLUSTER REPLICATE @idB
  = -ERR Unknown node @idB
  took 159
pause 6000
  took 6397
