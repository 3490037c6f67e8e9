about B is down during a failover, and then hears only the old primary
story 1
nodes 3 1
profile valkey-7.2.7
conf cluster-replica-no-failover yes
begin
  took 2154 +16
  A sees A primary 1 fail nofailover 0-5460, B primary 2 fail nofailover 5461-10921, C primary 3 fail nofailover 10922-16383, D follows A fail nofailover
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
A SET {b}s 1
  = +OK
  took 158 +12
  A has {b}s=$1
  D has as A
B kill ; D CLUSTER FAILOVER TAKEOVER
  = +OK
  took 1706 +40
  A sees A follows D fail nofailover, B primary 1 fail nofailover 5461-10921, C primary 2 fail nofailover 10922-16383, D primary 3 fail nofailover 0-5460
  B sees
  A is fail ok=10923 fail=5461 size=3 epoch=3 slave history=1 before=2
  B is down
  C is fail ok=10923 fail=5461 size=3 epoch=3 master history=3
  D is fail ok=10923 fail=5461 size=3 epoch=3 master replicas=1 history=1 before=2
  A has {b}s=-CLUSTERDOWN The cluster is down
D kill ; B start
  took 2203 +7
  B sees A follows D fail nofailover, B primary 1 fail nofailover 5461-10921, C primary 2 fail nofailover 10922-16383, D follows A fail nofailover
  D sees
  A is fail ok=10923 fail=5461 size=3 epoch=3 slave link=down history=1 before=2
  B is fail ok=10923 size=2 epoch=3 master history=3
  C is fail ok=10923 fail=5461 size=3 epoch=3 master history=4
  D is down
  D has
B GET {b}s
  = -CLUSTERDOWN Hash slot not served
  took 151 +4
