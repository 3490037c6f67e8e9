story 5069
nodes 4 2
begin
  took 2082
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows A, F follows B
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=4 epoch=4 master replicas=1 history=1
  B is ok size=4 epoch=4 master replicas=1 history=2
  C is ok size=4 epoch=4 master history=3
  D is ok size=4 epoch=4 master history=4
  E is ok size=4 epoch=4 slave history=1
  F is ok size=4 epoch=4 slave history=2
  A has
  B has
  C has
  D has
  E has
  F has
D SET {a}n 96 ; A SET {b}n 57 ; B SET {c}s 16 ; C HSET {d}h a 96 b 70 ; D RPUSH {e}l 61 96 97 ; A HSET {f}h a 35 b 48
  = +OK
  = +OK
  = +OK
  = :2
  = :3
  = :2
  took 253
  A has {b}n=$57; {f}h=*4 sorted $a $35 $b $48
  B has {c}s=$16
  C has {d}h=*4 sorted $a $96 $b $70
  D has {a}n=$96; {e}l=*3 $61 $96 $97
  E has as A
  F has as B
C CONFIG SET min-replicas-to-write 1
  = +OK
  took 268
D waiting BLMOVE {a}q {a}l LEFT RIGHT 0
  took 151
  D is ok size=4 epoch=4 master history=4; client waits
B CLUSTER SETSLOT 11298 IMPORTING @idC ; C CLUSTER SETSLOT 11298 MIGRATING @idB ; C MIGRATE @ipB @portB "" 0 2000 COPY KEYS {d}s {d}n {d}l ; C GET {d}s ; B ASKING ; B GET {d}s ; C MIGRATE @ipB @portB "" 0 2000 KEYS {d}h {d}t {d}z
  = +OK
  = +OK
  = -NOREPLICAS Not enough good replicas to write.
  = -ASK 11298 @atB
  = +OK
  = _
  = -NOREPLICAS Not enough good replicas to write.
  took 177
  B sees A primary 1 0-4095, B primary 2 4096-8191 [11298-<-C], C primary 3 8192-12287, D primary 4 12288-16383, E follows A, F follows B
  C sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287 [11298->-B], D primary 4 12288-16383, E follows A, F follows B
E CLUSTER REPLICATE @idA
  = +OK
  took 1063
A CLUSTER FORGET @idD ; B CLUSTER FORGET @idD ; C CLUSTER FORGET @idD ; D CLUSTER FORGET @idD ; E CLUSTER FORGET @idD ; F CLUSTER FORGET @idD
  = +OK
  = +OK
  = +OK
  = -ERR I tried hard but I can't forget myself...
  = +OK
  = +OK
  took 1119
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, E follows A, F follows B
  B sees A primary 1 0-4095, B primary 2 4096-8191 [11298-<-C], C primary 3 8192-12287, E follows A, F follows B
  C sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287 [11298->-B], E follows A, F follows B
  D sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows A, F follows B
  A is fail ok=12288 size=3 epoch=4 master replicas=1 history=1
  B is fail ok=12288 size=3 epoch=4 master replicas=1 history=2
  C is fail ok=12288 size=3 epoch=4 master history=3
  E is fail ok=12288 size=3 epoch=4 slave history=1
  F is fail ok=12288 size=3 epoch=4 slave history=2
  A has {b}n=-CLUSTERDOWN The cluster is down; {f}h=-CLUSTERDOWN The cluster is down
  B has {c}s=-CLUSTERDOWN The cluster is down
  C has {d}h=-CLUSTERDOWN The cluster is down
D waiting WAIT 4 0
  took 413
E CLUSTER REPLICATE @idC
  = +OK
  took 668
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, E follows C, F follows B
  B sees A primary 1 0-4095, B primary 2 4096-8191 [11298-<-C], C primary 3 8192-12287, E follows C, F follows B
  C sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287 [11298->-B], E follows C, F follows B
  D sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows C, F follows B
  A is fail ok=12288 size=3 epoch=4 master history=1
  C is fail ok=12288 size=3 epoch=4 master replicas=1 history=3
  E is fail ok=12288 size=3 epoch=4 slave history=3
  E has as C
B CLUSTER FAILOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 157
C RPUSH {e}q 56 ; C EXISTS {e}s {e}l {e}h
  = -CLUSTERDOWN Hash slot not served
  = -CLUSTERDOWN Hash slot not served
  took 542
