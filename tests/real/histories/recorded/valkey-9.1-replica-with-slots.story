story 500329
nodes 3 3
profile valkey-9.1.0
conf appendonly yes
conf cluster-require-full-coverage no
begin
  took 2153 +25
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
C SET {a}s 34 ; A SET {b}n 27 ; B SET {c}n 49 ; C HSET {d}h a 63 b 71 ; C HSET {e}h a 87 b 58 ; A HSET {f}h a 65 b 53
  = +OK
  = +OK
  = +OK
  = :2
  = :2
  = :2
  took 174 +13
  A has {b}n=$27; {f}h=*4 sorted $a $65 $b $53
  B has {c}n=$49
  C has {a}s=$34; {d}h=*4 sorted $a $63 $b $71; {e}h=*4 sorted $a $87 $b $58
  D has as A
  E has as B
  F has as C
D subscriber SSUBSCRIBE {b}c ; A subscriber SUBSCRIBE news ; pause 50 ; C PUBLISH news 94 ; D SPUBLISH {b}c 92 ; D PUBSUB SHARDCHANNELS ; A waiting BLMPOP 0 1 {f}q LEFT
  = :0
  = :1
  = *1   ${b}c
  took 212 +58
  A is ok size=3 epoch=3 master replicas=1 history=1; client waits; subscriber got *3 $subscribe $news :1, *3 $message $news $94
  D is ok size=3 epoch=3 slave history=1; subscriber got *3 $ssubscribe ${b}c :1, *3 $smessage ${b}c $92
E kill ; D CLUSTER FAILOVER TAKEOVER ; pause 2600 ; E start
  = +OK
  took 3778 +258
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F follows C
  A is ok size=3 epoch=3 slave history=1 before=2; client got -MOVED 3168 @atD; subscriber got *3 $subscribe $news :1, *3 $message $news $94
  B is ok size=3 epoch=3 master replicas=1 history=3
  C is ok size=3 epoch=3 master replicas=1 history=4
  D is ok size=3 epoch=3 master replicas=1 history=1 before=2; subscriber got *3 $ssubscribe ${b}c :1, *3 $smessage ${b}c $92, *3 $sunsubscribe ${b}c :0
  E is ok size=3 epoch=3 slave history=3
  F is ok size=3 epoch=3 slave history=4
D CLUSTER REPLICATE @idA
  = -ERR I can only replicate a master, not a replica.
  took 338 +315
A CLUSTER BUMPEPOCH ; A CLUSTER DELSLOTSRANGE 10922 16383 ; A CLUSTER ADDSLOTSRANGE 10922 16383
  = +BUMPED 5
  = +OK
  = +OK
  took 27573 +6360
  A sees A follows D 10922-16383, B primary 2 5461-10921, C follows A, D primary 3 0-5460, E follows B, F follows A
  B sees A follows D, B primary 2 5461-10921, C follows A, D primary 3 0-5460, E follows B, F follows A
  C sees A primary 4 10922-16383, B primary 2 5461-10921, C follows A, D primary 3 0-5460, E follows B, F follows A
  D sees as B
  E sees as B
  F sees as B
  A is ok size=2 epoch=4 slave replicas=2 history=1 before=2; client got -MOVED 3168 @atD; subscriber got *3 $subscribe $news :1, *3 $message $news $94
  B is ok ok=10922 size=2 epoch=4 master replicas=1 history=3
  C is ok size=3 epoch=4 slave history=1
  D is ok ok=10922 size=2 epoch=4 master replicas=1 history=1 before=2; subscriber got *3 $ssubscribe ${b}c :1, *3 $smessage ${b}c $92, *3 $sunsubscribe ${b}c :0
  E is ok ok=10922 size=2 epoch=4 slave history=3
  F is ok ok=10922 size=2 epoch=4 slave history=1
  C has {b}n=-MOVED 3300 @atD; {f}h=-MOVED 3168 @atD
  F has as A
