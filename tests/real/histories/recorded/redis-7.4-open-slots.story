about requests in open slots, a full transaction, stray keys, and subscribers of replicas
story 2
nodes 3 3
profile redis-7.4.7
begin
  took 2154 +30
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
A CLUSTER SETSLOT 3300 MIGRATING @idA ; A CLUSTER SETSLOT 3300 STABLE
  = +OK
  = +OK
  took 159 +6
A CLUSTER SETSLOT 3300 MIGRATING @idB ; A MULTI ; A GET {b}s ; A EXEC ; A CLUSTER SETSLOT 3300 STABLE
  = +OK
  = +OK
  = -ASK 3300 @atB
  = -EXECABORT Transaction discarded because of previous errors.
  = +OK
  took 157 +13
A CONFIG SET maxmemory 1 ; A MULTI ; A GET {b}s ; A DISCARD ; A CONFIG SET maxmemory 0
  = +OK
  = +OK
  = +QUEUED
  = +OK
  = +OK
  took 160 +8
A CLUSTER SETSLOT 15363 IMPORTING @idC ; A ASKING ; A SET {e}s 1 ; A CLUSTER SETSLOT 15363 STABLE
  = +OK
  = +OK
  = +OK
  = +OK
  took 152 +14
  A has {e}s=-MOVED 15363 @atC
  D has as A
A SAVE ; A kill ; A start
  = +OK
  took 2187 +9
  A sees A primary 1 0-5460 [15363-<-C], B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
  B sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
  C sees as B
  D sees as B
  E sees as B
  F sees as B
  A is ok size=3 epoch=3 master replicas=1 history=1 before=2
  B is ok size=3 epoch=3 master replicas=1 history=3
  C is ok size=3 epoch=3 master replicas=1 history=4
  D is ok size=3 epoch=3 slave history=1 before=2
  E is ok size=3 epoch=3 slave history=3
  F is ok size=3 epoch=3 slave history=4
E subscriber SSUBSCRIBE {c}c ; F subscriber SSUBSCRIBE {e}c
  took 158 +19
  E is ok size=3 epoch=3 slave history=3; subscriber got *3 $ssubscribe ${c}c :1
  F is ok size=3 epoch=3 slave history=4; subscriber got *3 $ssubscribe ${e}c :1
E CLUSTER FAILOVER
  = +OK
  took 461 +76
  A sees A primary 1 0-5460 [15363-<-C], B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  B sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  B is ok size=3 epoch=3 slave history=3 before=4
  C is ok size=3 epoch=3 master replicas=1 history=5
  E is ok size=3 epoch=3 master replicas=1 history=3 before=4; subscriber got *3 $ssubscribe ${c}c :1, *3 $sunsubscribe ${c}c :0
  F is ok size=3 epoch=3 slave history=5; subscriber got *3 $ssubscribe ${e}c :1
F CLUSTER REPLICATE @idA
  = +OK
  took 728 +60
  A sees A primary 1 0-5460 [15363-<-C], B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows A
  B sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows A
  A is ok size=3 epoch=3 master replicas=2 history=1 before=2
  C is ok size=3 epoch=3 master history=5
  F is ok size=3 epoch=3 slave history=1; subscriber got *3 $ssubscribe ${e}c :1, *3 $sunsubscribe ${e}c :0
  F has as A
