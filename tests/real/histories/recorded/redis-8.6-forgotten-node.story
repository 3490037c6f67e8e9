about a node that all have forgotten does not learn whom else they forgot
story 2072
nodes 3 3
profile redis-8.6.2
begin
  took 2180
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
C SET {a}s 67 ; A RPUSH {b}l 54 17 33 ; B SET {c}s 88 ; C HSET {d}h a 46 b 71 ; C RPUSH {e}l 56 76 85 ; A SET {f}s 14
  = +OK
  = :3
  = +OK
  = :2
  = :3
  = +OK
  took 586
  A has {b}l=*3 $54 $17 $33; {f}s=$14
  B has {c}s=$88
  C has {a}s=$67; {d}h=*4 sorted $a $46 $b $71; {e}l=*3 $56 $76 $85
  D has as A
  E has as B
  F has as C
B subscriber SSUBSCRIBE {c}c ; B subscriber SSUBSCRIBE {c}c ; pause 50 ; B PUBLISH news 10 ; E SPUBLISH {c}c 38 ; E PUBSUB SHARDCHANNELS ; C waiting XREAD BLOCK 0 STREAMS {d}x 0
  = :0
  = :0
  = *0
  took 319
  B is ok size=3 epoch=3 master replicas=1 history=2; subscriber got *3 $ssubscribe ${c}c :1, *3 $smessage ${c}c $38
  C is ok size=3 epoch=3 master replicas=1 history=3; client waits
B CLUSTER FORGET @idA
  = +OK
  took 666
  B sees B primary 2 5461-10921, C primary 3 10922-16383, D follows nobody, E follows B, F follows C
  C sees as B
  E sees as B
  F sees as B
  B is fail ok=10923 size=2 epoch=3 master replicas=1 history=2; subscriber got *3 $ssubscribe ${c}c :1, *3 $smessage ${c}c $38
  C is fail ok=10923 size=2 epoch=3 master replicas=1 history=3; client got -CLUSTERDOWN The cluster is down
  E is fail ok=10923 size=2 epoch=3 slave history=2
  F is fail ok=10923 size=2 epoch=3 slave history=3
  B has {c}s=-CLUSTERDOWN The cluster is down
  C has {a}s=-CLUSTERDOWN The cluster is down; {d}h=-CLUSTERDOWN The cluster is down; {e}l=-CLUSTERDOWN The cluster is down
A CLUSTER FORGET @idD ; B CLUSTER FORGET @idD ; C CLUSTER FORGET @idD ; D CLUSTER FORGET @idD ; E CLUSTER FORGET @idD ; F CLUSTER FORGET @idD
  = +OK
  = +OK
  = +OK
  = -ERR I tried hard but I can't forget myself...
  = +OK
  = +OK
  took 259
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, E follows B, F follows C
  B sees B primary 2 5461-10921, C primary 3 10922-16383, E follows B, F follows C
  D sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
D CLUSTER REPLICATE @idB
  = +OK
  took 10739
  D sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows B, E follows B, F follows C
  A is ok size=3 epoch=3 master history=1
  B is fail ok=10923 size=2 epoch=3 master replicas=2 history=2; subscriber got *3 $ssubscribe ${c}c :1, *3 $smessage ${c}c $38
  D is ok size=3 epoch=3 slave history=2
  D has {c}s=$88
