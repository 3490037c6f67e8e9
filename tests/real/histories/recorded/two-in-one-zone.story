about scenarios/incidents/two-in-one-zone.lua: zones of A and E, B and F, C and D; after C two primaries are in one zone, and then it fails
story 9003
nodes 3 3
conf appendonly yes
begin
  took 2052
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master replicas=1 history=2
  C is ok size=3 epoch=3 master replicas=1 history=3
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 slave history=2
  F is ok size=3 epoch=3 slave history=3
  A has
  B has
  C has
  D has
  E has
  F has
A SET {f}s 1 ; B SET {c}s 2 ; C SET {a}s 3
  = +OK
  = +OK
  = +OK
  took 160
  A has {f}s=$1
  B has {c}s=$2
  C has {a}s=$3
  D has as A
  E has as B
  F has as C
C kill ; D kill
  took 2561
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 fail, D follows A fail, E follows B, F primary 4 10922-16383
  C sees
  D sees
  A is ok size=3 epoch=4 master history=1
  B is ok size=3 epoch=4 master replicas=1 history=2
  C is down
  D is down
  E is ok size=3 epoch=4 slave history=2
  F is ok size=3 epoch=4 master history=3 before=4
  C has
  D has
  F has {a}s=$3
C start ; D start
  took 342
  A sees A primary 1 0-5460, B primary 2 5461-10921, C follows F, D follows A, E follows B, F primary 3 10922-16383
  C sees as A
  D sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master replicas=1 history=2
  C is ok size=3 epoch=3 slave history=3
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 slave history=2
  F is ok size=3 epoch=3 master replicas=1 history=3 before=4
  C has {a}s=$3
  D has as A
  F has as C
B kill ; F kill
  took 1473
  A sees A primary 1 0-5460, B primary 2 fail? 5461-10921, C follows F, D follows A, E follows B, F primary 3 fail? 10922-16383
  B sees
  F sees
  A is fail ok=5461 pfail=10923 size=3 epoch=3 master replicas=1 history=1
  B is down
  C is fail ok=5461 pfail=10923 size=3 epoch=3 slave link=down history=2
  D is fail ok=5461 pfail=10923 size=3 epoch=3 slave history=1
  E is fail ok=5461 pfail=10923 size=3 epoch=3 slave link=down history=3
  F is down
  A has {f}s=-CLUSTERDOWN The cluster is down
  B has
  C has {a}s=-CLUSTERDOWN The cluster is down
  E has {c}s=-CLUSTERDOWN The cluster is down
  F has
pause 60000
  took 60229
A GET {f}s
  = -CLUSTERDOWN The cluster is down
  took 162
C CLUSTER FAILOVER TAKEOVER
  = +OK
  took 256
  A sees A primary 1 0-5460, B primary 2 fail 5461-10921, C primary 4 10922-16383, D follows A, E follows B, F primary 3 fail
  A is fail ok=10923 fail=5461 size=3 epoch=4 master replicas=1 history=1
  C is fail ok=10923 fail=5461 size=3 epoch=4 master history=2 before=3
  D is fail ok=10923 fail=5461 size=3 epoch=4 slave history=1
  E is fail ok=10923 fail=5461 size=3 epoch=4 slave link=down history=4
E CLUSTER FAILOVER TAKEOVER
  = +OK
  took 858
  A sees A primary 1 0-5460, B primary 2 fail, C primary 4 10922-16383, D follows A, E primary 5 5461-10921, F primary 3 fail
  A is ok size=3 epoch=5 master replicas=1 history=1
  C is ok size=3 epoch=5 master history=2 before=3
  D is ok size=3 epoch=5 slave history=1
  E is ok size=3 epoch=5 master history=4 before=5
  A has {f}s=$1
  C has {a}s=$3
  E has {c}s=$2
A GET {f}s ; E GET {c}s ; C GET {a}s
  = $1
  = $2
  = $3
  took 153
B start ; F start
  took 785
  A sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  B sees as A
  F sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 slave history=2
  C is ok size=3 epoch=3 master replicas=1 history=3 before=4
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 master replicas=1 history=2 before=5
  F is ok size=3 epoch=3 slave history=3
  B has {c}s=$2
  E has as B
  F has as C
B CLUSTER FAILOVER
  = +OK
  took 552
  A sees A primary 1 0-5460, B primary 3 5461-10921, C primary 2 10922-16383, D follows A, E follows B, F follows C
  B is ok size=3 epoch=3 master replicas=1 history=2 before=3
  C is ok size=3 epoch=3 master replicas=1 history=4 before=5
  E is ok size=3 epoch=3 slave history=2 before=3
  F is ok size=3 epoch=3 slave history=4
