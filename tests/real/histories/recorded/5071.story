story 5071
nodes 3 3
conf appendonly yes
conf save 3600 1
begin
  took 2060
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
C SET {a}n 66 ; A RPUSH {b}l 61 45 90 ; B RPUSH {c}l 16 97 3 ; C SET {d}s 48 ; C SET {e}s 43 ; A HSET {f}h a 82 b 72
  = +OK
  = :3
  = :3
  = +OK
  = +OK
  = :2
  took 627
  A has {b}l=*3 $61 $45 $90; {f}h=*4 sorted $a $82 $b $72
  B has {c}l=*3 $16 $97 $3
  C has {a}n=$66; {d}s=$48; {e}s=$43
  D has as A
  E has as B
  F has as C
E SHUTDOWN
  = no answer
  took 1540
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B fail, F follows C
  E sees
  B is ok size=3 epoch=3 master history=2
  E is down
  E has
F FLUSHALL ; F CLUSTER RESET HARD
  = -READONLY You can't write against a read only replica.
  = +OK
  took 195
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B fail, oldF at ? follows C noaddr unlinked
  F sees F primary 0
  C is ok size=3 epoch=3 master history=3
  F is fail ok=0 size=0 epoch=0 master history=4 before=3
  F has
D ASKING ; D GET {b}s ; D READWRITE
  = +OK
  = -MOVED 3300 @atA
  = +OK
  took 645
F CLUSTER SETSLOT 15363 IMPORTING @idC
  = -ERR I don't know about node @idC
  took 151
E kill ; E start
  took 418
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, oldF at ? follows C noaddr unlinked
  E sees as A
  B is ok size=3 epoch=3 master replicas=1 history=2
  E is ok size=3 epoch=3 slave history=2
  E has as B
A MULTI ; A ZADD {f}z 68 m65 ; A DISCARD
  = +OK
  = +QUEUED
  = +OK
  took 152
F CLUSTER SAVECONFIG
  = +OK
  took 162
