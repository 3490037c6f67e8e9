about a replica becomes a primary when its primary says that it follows it
story 2380
nodes 1 3
profile valkey-9.1.0
begin
  took 2155
  A sees A primary 1 0-16383, B follows A, C follows A, D follows A
  B sees as A
  C sees as A
  D sees as A
  A is ok size=1 epoch=1 master replicas=3 history=1
  B is ok size=1 epoch=1 slave history=1
  C is as B
  D is as B
  A has
  B has
  C has
  D has
A HSET {a}h a 50 b 52 ; A HSET {b}h a 56 b 96 ; A RPUSH {c}l 85 63 55 ; A HSET {d}h a 67 b 71 ; A SET {e}s 6 ; A SET {f}n 52
  = :2
  = :2
  = :3
  = :2
  = +OK
  = +OK
  took 164
  A has {a}h=*4 sorted $a $50 $b $52; {b}h=*4 sorted $a $56 $b $96; {c}l=*3 $85 $63 $55; {d}h=*4 sorted $a $67 $b $71; {e}s=$6; {f}n=$52
  B has as A
  C has as A
  D has as A
A subscriber SSUBSCRIBE {e}c ; D subscriber SSUBSCRIBE {e}c ; pause 50 ; A PUBLISH news 92 ; D SPUBLISH {e}c 68 ; D PUBSUB SHARDCHANNELS ; A waiting BLMOVE {f}q {f}l LEFT RIGHT 0
  = :0
  = :1
  = *1   ${e}c
  took 203
  A is ok size=1 epoch=1 master replicas=3 history=1; client waits; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $68
  D is ok size=1 epoch=1 slave history=1; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $68
C waiting BLMPOP 0 1 {b}q LEFT
  took 150
  C is ok size=1 epoch=1 slave history=1; client got -MOVED 3300 @atA
A LRANGE {c}l 0 -1 ; A LRANGE {c}l 0 -1 ; A SET {c}s 92 EX 100000
  = *3   $85   $63   $55
  = *3   $85   $63   $55
  = +OK
  took 150
  A has {a}h=*4 sorted $a $50 $b $52; {b}h=*4 sorted $a $56 $b $96; {c}l=*3 $85 $63 $55; {c}s=$92 expires; {d}h=*4 sorted $a $67 $b $71; {e}s=$6; {f}n=$52
A waiting BLMOVE {a}q {a}l LEFT RIGHT 0
  took 150
D PUBLISH news 34 ; C SPUBLISH {e}c 69 ; C PUBSUB SHARDCHANNELS
  = :0
  = :0
  = *0
  took 153
  A is ok size=1 epoch=1 master replicas=3 history=1; client waits; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $68, *3 $smessage ${e}c $69
  D is ok size=1 epoch=1 slave history=1; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $68, *3 $smessage ${e}c $69
D subscriber SSUBSCRIBE {e}c ; A subscriber SSUBSCRIBE {e}c ; pause 50 ; D PUBLISH news 50 ; A SPUBLISH {e}c 46 ; A PUBSUB SHARDCHANNELS
  = :0
  = :1
  = *1   ${e}c
  took 203
  A is ok size=1 epoch=1 master replicas=3 history=1; client waits; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $46
  D is ok size=1 epoch=1 slave history=1; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $46
C SHUTDOWN ; B CLUSTER FAILOVER TAKEOVER ; pause 0 ; C start
  = no answer
  = +OK
  took 2177
  A sees A follows B, B primary 1 0-16383, C follows B, D follows B
  A is ok size=1 epoch=1 slave history=1 before=2; client got -MOVED 15495 @atB; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $46, *3 $sunsubscribe ${e}c :0
  B is ok size=1 epoch=1 master replicas=3 history=1 before=2
  C is ok size=1 epoch=1 slave history=1 before=2; client got -MOVED 3300 @atA
  D is ok size=1 epoch=1 slave history=1 before=2; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $46, *3 $sunsubscribe ${e}c :0
A CLUSTER BUMPEPOCH ; A CLUSTER DELSLOTSRANGE 0 16383 ; A CLUSTER ADDSLOTSRANGE 0 16383
  = +BUMPED 3
  = +OK
  = +OK
  took 9423
  A sees A primary 1 0-16383, B follows A, C follows A, D follows A
  A is ok size=1 epoch=1 master replicas=3 history=1 before=2; client got -MOVED 15495 @atB; subscriber got *3 $ssubscribe ${e}c :1, *3 $smessage ${e}c $46, *3 $sunsubscribe ${e}c :0
  B is ok size=1 epoch=1 slave history=1 before=2
