about SETSLOT NODE ends sharded subscriptions even if the owner stays
story 2019
nodes 3 3
conf appendonly yes
begin
  took 2153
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
C HSET {a}h a 34 b 44 ; A SET {b}n 61 ; B SET {c}n 6 ; C HSET {d}h a 45 b 97 ; C SET {e}n 57 ; A RPUSH {f}l 3 33 79
  = :2
  = +OK
  = +OK
  = :2
  = +OK
  = :3
  took 160
  A has {b}n=$61; {f}l=*3 $3 $33 $79
  B has {c}n=$6
  C has {a}h=*4 sorted $a $34 $b $44; {d}h=*4 sorted $a $45 $b $97; {e}n=$57
  D has as A
  E has as B
  F has as C
F FLUSHALL ; F CLUSTER RESET ; pause 300 ; F CLUSTER MEET @ipC @portC @busC
  = -READONLY You can't write against a read only replica.
  = +OK
  = +OK
  took 1657
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F primary 3
  F sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F primary 0
  C is ok size=3 epoch=3 master history=3
  F is ok size=3 epoch=3 master history=4 before=3
  F has
C INCRBY {e}n 33 ; C APPEND {e}s 43
  = :90
  = :2
  took 150
  C has {a}h=*4 sorted $a $34 $b $44; {d}h=*4 sorted $a $45 $b $97; {e}n=$90; {e}s=$43
E CLUSTER REPLICATE @idA
  = +OK
  took 652
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows A, F primary 3
  F sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows A, F primary 0
  A is ok size=3 epoch=3 master replicas=2 history=1
  B is ok size=3 epoch=3 master history=2
  E is as D
  E has as A
C subscriber SSUBSCRIBE {d}c ; F subscriber SSUBSCRIBE {d}c
  took 150
  C is ok size=3 epoch=3 master history=3; subscriber got *3 $ssubscribe ${d}c :1
  F is ok size=3 epoch=3 master history=4 before=3; subscriber got -MOVED 11298 @atC
C CLUSTER SETSLOT 11298 NODE @idC
  = +OK
  took 11886
  C is ok size=3 epoch=3 master history=3; subscriber got *3 $ssubscribe ${d}c :1, *3 $sunsubscribe ${d}c :0
