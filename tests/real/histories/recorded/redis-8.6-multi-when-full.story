about above maxmemory, MULTI queues DEL
story 2146
nodes 2 2
profile redis-8.6.2
begin
  took 2153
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
B RPUSH {a}l 69 28 19 ; A SET {b}s 16 ; A SET {c}n 51 ; B SET {d}s 93 ; B HSET {e}h a 12 b 55 ; A RPUSH {f}l 99 28 89
  = :3
  = +OK
  = +OK
  = +OK
  = :2
  = :3
  took 158
  A has {b}s=$16; {c}n=$51; {f}l=*3 $99 $28 $89
  B has {a}l=*3 $69 $28 $19; {d}s=$93; {e}h=*4 sorted $a $12 $b $55
  C has as A
  D has as B
D subscriber SSUBSCRIBE {e}c ; D subscriber SUBSCRIBE news ; pause 50 ; C PUBLISH news 87 ; B SPUBLISH {e}c 15 ; B PUBSUB SHARDCHANNELS ; B waiting BZPOPMIN {d}w 0
  = :0
  = :0
  = *0
  took 209
  B is ok size=2 epoch=2 master replicas=1 history=2; client waits
  D is ok size=2 epoch=2 slave history=2; subscriber got *3 $subscribe $news :1, *3 $message $news $87
A waiting BLPOP {f}q 0
  took 158
  A is ok size=2 epoch=2 master replicas=1 history=1; client waits
B SET {a}n 1 EX 100000 ; B CONFIG SET maxmemory-policy allkeys-lru maxmemory 1 ; pause 50 ; B RPUSH {a}q 41
  = +OK
  = +OK
  = -OOM command not allowed when used memory > 'maxmemory'.
  took 207
  B has
  D has
B SET {d}s 44 PX 120
  = -OOM command not allowed when used memory > 'maxmemory'.
  took 154
B MULTI ; B DEL {a}s ; B EXEC
  = +OK
  = +QUEUED
  = *1   :0
  took 8413
