story 39
nodes 2 2
profile redis-7.2.11
begin
  took 2152 +10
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
B RPUSH {a}l 35 76 62 ; A RPUSH {b}l 80 17 21 ; A HSET {c}h a 43 b 80 ; B SET {d}n 66 ; B HSET {e}h a 88 b 82 ; A SET {f}n 75
  = :3
  = :3
  = :2
  = +OK
  = :2
  = +OK
  took 154 +11
  A has {b}l=*3 $80 $17 $21; {c}h=*4 sorted $a $43 $b $80; {f}n=$75
  B has {a}l=*3 $35 $76 $62; {d}n=$66; {e}h=*4 sorted $a $88 $b $82
  C has as A
  D has as B
D subscriber SSUBSCRIBE {d}c ; D subscriber SSUBSCRIBE {d}c ; A waiting WAIT 5 2000
  took 2252 +23
  A is ok size=2 epoch=2 master replicas=1 history=1; client got :1
  D is ok size=2 epoch=2 slave history=2; subscriber got *3 $ssubscribe ${d}c :1
B CLUSTER BUMPEPOCH ; B CLUSTER DELSLOTSRANGE 0 8191 ; B CLUSTER ADDSLOTSRANGE 0 8191
  = +STILL 2
  = +OK
  = +OK
  took 666 +5
  A sees A follows B, B primary 1 0-16383, C follows B, D follows B
  A is ok size=1 epoch=1 slave history=1; client got :1
  B is ok size=1 epoch=1 master replicas=3 history=1
  C is ok size=1 epoch=1 slave history=1
  D is ok size=1 epoch=1 slave history=1; subscriber got *3 $ssubscribe ${d}c :1
  A has {a}l=*3 $35 $76 $62; {d}n=$66; {e}h=*4 sorted $a $88 $b $82
  B has as A
  D has as A
C CLUSTER FORGET @idD
  = +OK
  took 451 +5
  A sees A follows B, B primary 1 0-16383, C follows B
  D sees A follows B, B primary 1 0-16383, C follows B, D follows B
A CLUSTER FORGET @idB ; B CLUSTER FORGET @idB ; C CLUSTER FORGET @idB ; D CLUSTER FORGET @idB
  = -ERR Can't forget my master!
  = -ERR I tried hard but I can't forget myself...
  = -ERR Can't forget my master!
  = -ERR Can't forget my master!
  took 152 +2
B CLUSTER SETSLOT 7365 MIGRATING @idA
  = -ERR Target node is not a master
  took 152 +2
