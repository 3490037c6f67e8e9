story 5117
nodes 2 2
conf appendonly yes
begin
  took 2056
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
B SET {a}s 17 ; A RPUSH {b}l 80 96 90 ; A SET {c}s 33 ; B SET {d}s 10 ; B HSET {e}h a 0 b 63 ; A SET {f}n 74
  = +OK
  = :3
  = +OK
  = +OK
  = :2
  = +OK
  took 377
  A has {b}l=*3 $80 $96 $90; {c}s=$33; {f}n=$74
  B has {a}s=$17; {d}s=$10; {e}h=*4 sorted $a $0 $b $63
  C has as A
  D has as B
D SET {d}s 37 EX 100000 ; D SET {d}s 94 EX 100000 ; D ZADD {d}z 22 m86
  = -MOVED 11298 @atB
  = -MOVED 11298 @atB
  = -MOVED 11298 @atB
  took 367
A SHUTDOWN ; B SHUTDOWN
  = no answer
  = no answer
  took 1874
  A sees
  B sees
  C sees A primary 1 fail? 0-8191, B primary 2 fail? 8192-16383, C follows A, D follows B
  D sees as C
  A is down
  B is down
  C is fail ok=0 pfail=16384 size=2 epoch=2 slave link=down history=1
  D is fail ok=0 pfail=16384 size=2 epoch=2 slave link=down history=2
  A has
  B has
  C has {b}l=-CLUSTERDOWN The cluster is down; {c}s=-CLUSTERDOWN The cluster is down; {f}n=-CLUSTERDOWN The cluster is down
  D has {a}s=-CLUSTERDOWN The cluster is down; {d}s=-CLUSTERDOWN The cluster is down; {e}h=-CLUSTERDOWN The cluster is down
A PEXPIRE {f}l 150 ; A LRANGE {f}l 0 -1
  = no answer
  = no answer
  took 287
A kill ; A start
  took 2714
  A sees A primary 1 0-8191, B primary 2 fail? 8192-16383, C follows A, D follows B
  C sees as A
  D sees as A
  A is fail ok=8192 pfail=8192 size=2 epoch=2 master replicas=1 history=1
  C is fail ok=8192 pfail=8192 size=2 epoch=2 slave history=1
  D is fail ok=8192 pfail=8192 size=2 epoch=2 slave link=down history=2
  A has {b}l=-CLUSTERDOWN The cluster is down; {c}s=-CLUSTERDOWN The cluster is down; {f}n=-CLUSTERDOWN The cluster is down
  C has as A
A MULTI ; A SPOP {f}t 9 ; A PERSIST {f}h ; A EXPIRE {e}h 50000 ; A EXEC
  = +OK
  = -CLUSTERDOWN The cluster is down
  = -CLUSTERDOWN The cluster is down
  = -CLUSTERDOWN The cluster is down
  = -EXECABORT Transaction discarded because of previous errors.
  took 561
D CLUSTER FAILOVER
  = -ERR Master is down or failed, please use CLUSTER FAILOVER FORCE
  took 557
B kill ; B start
  took 2117
  A sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B
  B sees as A
  A is ok size=2 epoch=2 master replicas=1 history=1
  B is ok size=2 epoch=2 master replicas=1 history=2
  C is ok size=2 epoch=2 slave history=1
  D is ok size=2 epoch=2 slave history=2
  A has {b}l=*3 $80 $96 $90; {c}s=$33; {f}n=$74
  B has {a}s=$17; {d}s=$10; {e}h=*4 sorted $a $0 $b $63
  D has as B
D stop
  took 1965
  A sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B fail
  D sees
  D is stopped
  D has
A CLUSTER RESET SOFT
  = -ERR CLUSTER RESET can't be called with master nodes containing keys
  took 152
pause 6000
  took 6275
