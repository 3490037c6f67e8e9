about an open slot in a full synchronization adds the node that it names
story 2244
nodes 2 2
profile valkey-9.1.0
conf cluster-require-full-coverage no
begin
  took 2151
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
B HSET {a}h a 50 b 33 ; A SET {b}n 88 ; A HSET {c}h a 26 b 91 ; B RPUSH {d}l 50 93 13 ; B HSET {e}h a 58 b 58 ; A SET {f}s 4
  = :2
  = +OK
  = :2
  = :3
  = :2
  = +OK
  took 161
  A has {b}n=$88; {c}h=*4 sorted $a $26 $b $91; {f}s=$4
  B has {a}h=*4 sorted $a $50 $b $33; {d}l=*3 $50 $93 $13; {e}h=*4 sorted $a $58 $b $58
  C has as A
  D has as B
B MGET {e}s {e}n
  = *2   _   _
  took 160
B subscriber SSUBSCRIBE {a}c ; A subscriber SSUBSCRIBE {a}c
  took 151
  A is ok size=2 epoch=2 master replicas=1 history=1; subscriber got -MOVED 15495 @atB
  B is ok size=2 epoch=2 master replicas=1 history=2; subscriber got *3 $ssubscribe ${a}c :1
B CLUSTER SETSLOT 7365 IMPORTING @idA ; A CLUSTER SETSLOT 7365 MIGRATING @idB
  = +OK
  = +OK
  took 155
  A sees A primary 1 0-8191 [7365->-B], B primary 2 8192-16383, C follows A, D follows B
  B sees A primary 1 0-8191, B primary 2 8192-16383 [7365-<-A], C follows A, D follows B
  C sees A primary 1 0-8191, B primary 2 8192-16383, C follows A [7365->-B], D follows B
  D sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B [7365-<-A]
D subscriber SSUBSCRIBE {a}c ; C subscriber PSUBSCRIBE n*
  took 155
  C is ok size=2 epoch=2 slave history=1; subscriber got *3 $psubscribe $n* :1
  D is ok size=2 epoch=2 slave history=2; subscriber got *3 $ssubscribe ${a}c :1
A FLUSHALL ; A CLUSTER RESET HARD ; pause 300 ; A CLUSTER MEET @ipB @portB @busB ; pause 1500 ; A CLUSTER REPLICATE @idB
  = +OK
  = +OK
  = +OK
  = +OK
  took 13379
  A sees A follows B [7365-<-oldA], B primary 2 8192-16383, C follows oldA, D follows B, oldA at ? fail? unlinked
  B sees A follows B, B primary 2 8192-16383 [7365-<-oldA], C follows oldA, D follows B, oldA at ? primary 1 fail noaddr unlinked 0-8191
  C sees A follows B, B primary 2 8192-16383, C follows oldA [7365->-B], D follows B, oldA at ? primary 1 fail noaddr unlinked 0-8191
  D sees A follows B, B primary 2 8192-16383, C follows oldA, D follows B [7365-<-oldA], oldA at ? primary 1 fail noaddr unlinked 0-8191
  A is ok ok=8192 size=1 epoch=3 slave replicas=1 history=1; subscriber got -MOVED 15495 @atB
  B is fail ok=8192 fail=8192 size=2 epoch=3 master replicas=2 history=1; subscriber got *3 $ssubscribe ${a}c :1
  C is fail ok=8192 fail=8192 size=2 epoch=3 slave history=1; subscriber got *3 $psubscribe $n* :1
  D is fail ok=8192 fail=8192 size=2 epoch=3 slave history=1; subscriber got *3 $ssubscribe ${a}c :1
  A has {a}h=*4 sorted $a $50 $b $33; {d}l=*3 $50 $93 $13; {e}h=*4 sorted $a $58 $b $58
  B has {a}h=-CLUSTERDOWN The cluster is down; {d}l=-CLUSTERDOWN The cluster is down; {e}h=-CLUSTERDOWN The cluster is down
  C has as B
