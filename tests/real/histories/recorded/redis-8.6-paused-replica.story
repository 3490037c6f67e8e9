about a paused replica that loses its link needs a full synchronization
story 2033
nodes 3 2
profile redis-8.6.2
conf cluster-allow-replica-migration no
begin
  took 2184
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
C SET {a}n 16 ; A SET {b}s 63 ; B SET {c}n 99 ; C RPUSH {d}l 39 74 98 ; C SET {e}n 88 ; A SET {f}n 97
  = +OK
  = +OK
  = +OK
  = :3
  = +OK
  = +OK
  took 270
  A has {b}s=$63; {f}n=$97
  B has {c}n=$99
  C has {a}n=$16; {d}l=*3 $39 $74 $98; {e}n=$88
  D has as A
  E has as B
B kill ; B start empty ; pause 300 ; B CLUSTER MEET @ipA @portA @busA ; pause 1500 ; B CLUSTER REPLICATE @idA
  = +OK
  = +OK
  took 2151
  A sees A primary 1 0-5460, B follows A, C primary 3 10922-16383, D follows A, E follows oldB, oldB at ? primary 2 noaddr unlinked 5461-10921
  B sees A primary 1 0-5460, B follows A, C primary 3 10922-16383, D follows A, E follows nobody
  A is ok size=3 epoch=3 master replicas=2 history=1
  B is fail ok=10923 size=2 epoch=3 slave replicas=1 history=1
  C is ok size=3 epoch=3 master history=2
  E is as D
  B has {b}s=-CLUSTERDOWN The cluster is down; {f}n=-CLUSTERDOWN The cluster is down
  E has
D FLUSHALL ; D CLUSTER RESET SOFT ; pause 300 ; D CLUSTER MEET @ipA @portA @busA
  = -READONLY You can't write against a read only replica.
  = +OK
  = +OK
  took 762
  A sees A primary 1 0-5460, B follows A, C primary 3 10922-16383, D primary 1, E follows oldB, oldB at ? primary 2 noaddr unlinked 5461-10921
  B sees A primary 1 0-5460, B follows A, C primary 3 10922-16383, D primary 1, E follows nobody
  D sees A primary 1 0-5460, B follows A, C primary 3 10922-16383, D primary 0, E follows nobody
  A is ok size=3 epoch=3 master replicas=1 history=1
  D is fail ok=10923 size=2 epoch=3 master history=3 before=1
  E is ok size=3 epoch=3 slave history=1
  D has
E CLUSTER FAILOVER
  = -ERR Master is down or failed, please use CLUSTER FAILOVER FORCE
  took 161
E CLIENT PAUSE 900 WRITE
  = +OK
  took 161
A INCRBY {b}n 91 ; A RPUSH {b}q 1 ; A GETDEL {b}n
  = :91
  = :1
  = $91
  took 155
  A has {b}q=-WRONGTYPE Operation against a key holding the wrong kind of value; {b}s=$63; {f}n=$97
  B has {b}q=-CLUSTERDOWN The cluster is down; {b}s=-CLUSTERDOWN The cluster is down; {f}n=-CLUSTERDOWN The cluster is down
A CLUSTER SETSLOT 11298 IMPORTING @idC ; C CLUSTER SETSLOT 11298 MIGRATING @idA
  = +OK
  = +OK
  took 174
  A sees A primary 1 0-5460 [11298-<-C], B follows A, C primary 3 10922-16383, D primary 1, E follows oldB, oldB at ? primary 2 noaddr unlinked 5461-10921
  C sees A primary 1 0-5460, B follows A, C primary 3 10922-16383 [11298->-A], D primary 1, E follows oldB, oldB at ? primary 2 noaddr unlinked 5461-10921
  E sees A primary 1 0-5460, B follows A, C primary 3 10922-16383, D primary 1, E follows oldB, oldB at ? primary 2 noaddr unlinked 5461-10921
B CLUSTER FAILOVER
  = +OK
  took 13193
  A sees A follows B, B primary 4 0-5460, C primary 3 10922-16383, D primary 1, E follows oldB, oldB at ? primary 2 noaddr unlinked 5461-10921
  B sees A follows B, B primary 4 0-5460, C primary 3 10922-16383, D primary 1, E follows nobody
  C sees A follows B, B primary 4 0-5460, C primary 3 10922-16383 [11298->-A], D primary 1, E follows oldB, oldB at ? primary 2 noaddr unlinked 5461-10921
  D sees A follows B, B primary 4 0-5460, C primary 3 10922-16383, D primary 0, E follows nobody
  E sees as A
  A is ok size=3 epoch=4 slave history=1 before=2
  B is fail ok=10923 size=2 epoch=4 master replicas=2 history=1 before=2
  C is ok size=3 epoch=4 master history=3
  D is fail ok=10923 size=2 epoch=4 master history=4 before=2
  E is ok size=3 epoch=4 slave history=1
