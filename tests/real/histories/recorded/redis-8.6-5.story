story 5
nodes 2 2
profile redis-8.6.2
conf appendonly yes
begin
  took 2052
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
B SET {a}n 14 ; A SET {b}s 77 ; A RPUSH {c}l 26 9 29 ; B SET {d}s 90 ; B SET {e}n 43 ; A RPUSH {f}l 22 11 75
  = +OK
  = +OK
  = :3
  = +OK
  = +OK
  = :3
  took 166
  A has {b}s=$77; {c}l=*3 $26 $9 $29; {f}l=*3 $22 $11 $75
  B has {a}n=$14; {d}s=$90; {e}n=$43
  C has as A
  D has as B
C CLUSTER SAVECONFIG
  = +OK
  took 153
A CLIENT PAUSE 400 WRITE
  = +OK
  took 151
D CLUSTER REPLICATE @idB
  = +OK
  took 151
A COPY {c}s {c}n REPLACE
  = :0
  took 292
C kill ; pause 700 ; C start
  took 981
A SHUTDOWN SAVE
  = no answer
  took 1566
  A sees
  B sees A primary 1 fail? 0-8191, B primary 2 8192-16383, C follows A, D follows B
  C sees as B
  D sees as B
  A is down
  B is fail ok=8192 pfail=8192 size=2 epoch=2 master replicas=1 history=1
  C is fail ok=8192 pfail=8192 size=2 epoch=2 slave link=down history=2
  D is fail ok=8192 pfail=8192 size=2 epoch=2 slave history=1
  A has
  B has {a}n=-CLUSTERDOWN The cluster is down; {d}s=-CLUSTERDOWN The cluster is down; {e}n=-CLUSTERDOWN The cluster is down
  C has {b}s=-CLUSTERDOWN The cluster is down; {c}l=-CLUSTERDOWN The cluster is down; {f}l=-CLUSTERDOWN The cluster is down
A kill ; A start
  took 2175
  A sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B
  B sees as A
  C sees as A
  D sees as A
  A is ok size=2 epoch=2 master replicas=1 history=1
  B is ok size=2 epoch=2 master replicas=1 history=2
  C is ok size=2 epoch=2 slave history=1
  D is ok size=2 epoch=2 slave history=2
  A has {b}s=$77; {c}l=*3 $26 $9 $29; {f}l=*3 $22 $11 $75
  B has {a}n=$14; {d}s=$90; {e}n=$43
  C has as A
A SET {c}s 14 EX 100000 ; A SPOP {c}t 9 ; A SET {c}s 97
  = +OK
  = *0
  = +OK
  took 155
  A has {b}s=$77; {c}l=*3 $26 $9 $29; {c}s=$97; {f}l=*3 $22 $11 $75
B CLUSTER SETSLOT 15363 IMPORTING @idB ; B CLUSTER SETSLOT 15363 MIGRATING @idB ; B MIGRATE @ipB @portB "" 0 2000 COPY KEYS {e}s {e}n {e}l ; B GET {e}s ; B ASKING ; B GET {e}s ; B MIGRATE @ipB @portB "" 0 2000 KEYS {e}h {e}t {e}z ; B CLUSTER SETSLOT 15363 NODE @idB ; pause 200 ; B CLUSTER SETSLOT 15363 NODE @idB
  = -ERR I'm already the owner of hash slot 15363
  = +OK
  = -IOERR error or timeout reading to target instance
  = _
  = +OK
  = _
  = +NOKEY
  = +OK
  = +OK
  took 3164
  B sees A primary 1 0-8191, B primary 2 8192-16383 [15363->-B], C follows A, D follows B
