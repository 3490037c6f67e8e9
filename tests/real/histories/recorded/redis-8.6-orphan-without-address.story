story 200085
nodes 2 2
profile redis-8.6.2
conf appendonly yes
begin
  took 2152 +26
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
B HSET {a}h a 68 b 52 ; A SET {b}s 82 ; A SET {c}n 60 ; B RPUSH {d}l 31 89 26 ; B SET {e}s 35 ; A SET {f}n 49
  = :2
  = +OK
  = +OK
  = :3
  = +OK
  = +OK
  took 165 +118
  A has {b}s=$82; {c}n=$60; {f}n=$49
  B has {a}h=*4 sorted $a $68 $b $52; {d}l=*3 $31 $89 $26; {e}s=$35
  C has as A
  D has as B
B GET {a}s
  = _
  took 173 +56
B FLUSHALL ; B CLUSTER RESET HARD ; pause 300 ; B CLUSTER MEET @ipA @portA @busA ; pause 1500 ; B CLUSTER REPLICATE @idA
  = +OK
  = +OK
  = +OK
  = +OK
  took 1978 +23
  A sees A primary 1 0-8191, B follows A, C follows A, D follows oldB, oldB at ? primary 2 noaddr unlinked 8192-16383
  B sees A primary 1 0-8191, B follows A, C follows A, D follows nobody
  A is ok size=2 epoch=2 master replicas=2 history=1
  B is fail ok=8192 size=1 epoch=2 slave replicas=1 history=1
  D is as C
  B has {b}s=-CLUSTERDOWN The cluster is down; {c}n=-CLUSTERDOWN The cluster is down; {f}n=-CLUSTERDOWN The cluster is down
  D has
B MULTI ; B EXISTS {c}s {c}l {c}h ; B EXISTS {e}s {e}l {e}h ; B XADD {e}x 131-1 f v ; B EXEC
  = +OK
  = -CLUSTERDOWN The cluster is down
  = -CLUSTERDOWN Hash slot not served
  = -CLUSTERDOWN Hash slot not served
  = -EXECABORT Transaction discarded because of previous errors.
  took 153 +20
B CLUSTER FAILOVER
  = +OK
  took 1198 +90
  A sees A follows B, B primary 2 0-8191, C follows B, D follows oldB, oldB at ? primary 1 noaddr unlinked 8192-16383
  B sees A follows B, B primary 2 0-8191, C follows B, D follows nobody
  A is ok size=2 epoch=2 slave history=1 before=2
  B is fail ok=8192 size=1 epoch=2 master replicas=3 history=1 before=2
  C is as A
  D is as A
D stop
  took 18395 +1160
  A sees A follows B, B primary 2 0-8191, C follows B, D follows oldB fail, oldB at ? primary 1 noaddr unlinked 8192-16383
  B sees A follows B, B primary 2 0-8191, C follows B, D follows nobody fail
  D sees
  D is stopped
