about a sub-replica lists the keys of the primary at the top
story 2050
nodes 3 2
profile redis-8.6.2
empty 1
conf appendonly yes
begin
  took 2160
  A sees A primary 1, B primary 2 0-8191, C primary 3 8192-16383, D follows A, E follows B
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  A is ok size=2 epoch=3 master replicas=1 history=1
  B is ok size=2 epoch=3 master replicas=1 history=2
  C is ok size=2 epoch=3 master history=3
  D is ok size=2 epoch=3 slave history=1
  E is ok size=2 epoch=3 slave history=2
  A has
  B has
  C has
  D has
  E has
C RPUSH {a}l 65 30 10 ; B HSET {b}h a 45 b 62 ; B SET {c}n 63 ; C HSET {d}h a 50 b 0 ; C RPUSH {e}l 71 3 78 ; B RPUSH {f}l 76 4 79
  = :3
  = :2
  = +OK
  = :2
  = :3
  = :3
  took 227
  B has {b}h=*4 sorted $a $45 $b $62; {c}n=$63; {f}l=*3 $76 $4 $79
  C has {a}l=*3 $65 $30 $10; {d}h=*4 sorted $a $50 $b $0; {e}l=*3 $71 $3 $78
  E has as B
C subscriber SSUBSCRIBE {e}c ; C subscriber SUBSCRIBE news ; pause 50 ; E PUBLISH news 13 ; C SPUBLISH {e}c 64 ; C PUBSUB SHARDCHANNELS ; C waiting BZPOPMIN {e}w 0
  = :0
  = :0
  = *0
  took 233
  C is ok size=2 epoch=3 master history=3; client waits; subscriber got *3 $subscribe $news :1, *3 $message $news $13
B SET {f}n 1 EX 100000 ; B CONFIG SET maxmemory-policy noeviction maxmemory 1 ; pause 50 ; B GET {f}s
  = +OK
  = +OK
  = _
  took 206
  B has {b}h=*4 sorted $a $45 $b $62; {c}n=$63; {f}l=*3 $76 $4 $79; {f}n=$1 expires
A CLUSTER REPLICATE @idC
  = +OK
  took 12181
  A sees A follows C, B primary 2 0-8191, C primary 3 8192-16383, D follows A, E follows B
  A is ok size=2 epoch=3 slave replicas=1 history=1
  C is ok size=2 epoch=3 master replicas=1 history=1; client waits; subscriber got *3 $subscribe $news :1, *3 $message $news $13
  A has {a}l=*3 $65 $30 $10; {d}h=*4 sorted $a $50 $b $0; {e}l=*3 $71 $3 $78
  C has as A
  D has {a}l=-MOVED 15495 @atC; {d}h=-MOVED 11298 @atC; {e}l=-MOVED 15363 @atC
