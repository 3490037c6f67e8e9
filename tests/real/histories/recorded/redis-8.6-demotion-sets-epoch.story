story 800052
nodes 3 3
profile redis-8.6.2
empty 1
conf save 3600 1
conf cluster-allow-replica-migration no
begin
  took 2151 +17
  A sees A primary 1, B primary 2 0-8191, C primary 3 8192-16383, D follows A, E follows B, F follows C
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=2 epoch=3 master replicas=1 history=1
  B is ok size=2 epoch=3 master replicas=1 history=2
  C is ok size=2 epoch=3 master replicas=1 history=3
  D is ok size=2 epoch=3 slave history=1
  E is ok size=2 epoch=3 slave history=2
  F is ok size=2 epoch=3 slave history=3
  A has
  B has
  C has
  D has
  E has
  F has
C RPUSH {a}l 8 82 98 ; B RPUSH {b}l 3 85 32 ; B SET {c}n 89 ; C RPUSH {d}l 7 54 44 ; C SET {e}n 31 ; B SET {f}s 5
  = :3
  = :3
  = +OK
  = :3
  = +OK
  = +OK
  took 159 +13
  B has {b}l=*3 $3 $85 $32; {c}n=$89; {f}s=$5
  C has {a}l=*3 $8 $82 $98; {d}l=*3 $7 $54 $44; {e}n=$31
  E has as B
  F has as C
D CLUSTER FAILOVER FORCE
  = +OK
  took 157 +10
C kill
  took 2460 +22
  A sees A primary 1, B primary 2 0-8191, C primary 3 fail 8192-16383, D follows A, E follows B, F follows C
  C sees
  A is fail ok=8192 fail=8192 size=2 epoch=4 master replicas=1 history=1
  B is fail ok=8192 fail=8192 size=2 epoch=4 master replicas=1 history=2
  C is down
  D is fail ok=8192 fail=8192 size=2 epoch=4 slave history=1
  E is fail ok=8192 fail=8192 size=2 epoch=4 slave history=2
  F is fail ok=8192 fail=8192 size=2 epoch=4 slave link=down history=3
  B has {b}l=-CLUSTERDOWN The cluster is down; {c}n=-CLUSTERDOWN The cluster is down; {f}s=-CLUSTERDOWN The cluster is down
  C has
  F has {a}l=-CLUSTERDOWN The cluster is down; {d}l=-CLUSTERDOWN The cluster is down; {e}n=-CLUSTERDOWN The cluster is down
D CLUSTER RESET SOFT ; pause 300 ; D CLUSTER MEET @ipB @portB @busB
  = +OK
  = +OK
  took 755 +10
  A sees A primary 1, B primary 2 0-8191, C primary 3 fail 8192-16383, D primary 1, E follows B, F follows C
  D sees A primary 1, B primary 2 0-8191, C primary 0 fail, D primary 0, E follows B, F follows C
  A is fail ok=8192 fail=8192 size=2 epoch=4 master history=1
  D is fail ok=8192 size=1 epoch=4 master history=3 before=1
  F is fail ok=8192 fail=8192 size=2 epoch=4 slave link=down history=4
A CLUSTER REPLICATE @idD
  = +OK
  took 151 +9
  A sees A follows D, B primary 2 0-8191, C primary 3 fail 8192-16383, D primary 1, E follows B, F follows C
  D sees A follows D, B primary 2 0-8191, C primary 0 fail, D primary 1, E follows B, F follows C
  A is fail ok=8192 fail=8192 size=2 epoch=4 slave history=1 before=2
  B is fail ok=8192 fail=8192 size=2 epoch=4 master replicas=1 history=3
  D is fail ok=8192 size=1 epoch=4 master replicas=1 history=1 before=2
  E is fail ok=8192 fail=8192 size=2 epoch=4 slave history=3
