story 5056
nodes 3 3
conf cluster-require-full-coverage no
begin
  took 2083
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
C HSET {a}h a 35 b 81 ; A HSET {b}h a 58 b 83 ; B SET {c}s 55 ; C RPUSH {d}l 45 82 11 ; C HSET {e}h a 55 b 68 ; A HSET {f}h a 75 b 57
  = :2
  = :2
  = +OK
  = :3
  = :2
  = :2
  took 168
  A has {b}h=*4 sorted $a $58 $b $83; {f}h=*4 sorted $a $75 $b $57
  B has {c}s=$55
  C has {a}h=*4 sorted $a $35 $b $81; {d}l=*3 $45 $82 $11; {e}h=*4 sorted $a $55 $b $68
  D has as A
  E has as B
  F has as C
D RENAME {e}s {e}n ; D MGET {e}s {e}n ; D SET {e}s 59
  = -MOVED 15363 @atC
  = -MOVED 15363 @atC
  = -MOVED 15363 @atC
  took 631
E SAVE
  = +OK
  took 236
D CLUSTER RESET HARD ; pause 300 ; D CLUSTER MEET @ipB @portB @busB
  = +OK
  = +OK
  took 1470
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D primary 0, E follows B, F follows C, oldD at ? follows A noaddr unlinked
  D sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D primary 0, E follows B, F follows C
  A is ok size=3 epoch=3 master history=1
  D is ok size=3 epoch=3 master history=4 before=1
  D has
C RPUSH {e}q 54 ; C RPUSH {e}q 47
  = :1
  = :2
  took 348
  C has {a}h=*4 sorted $a $35 $b $81; {d}l=*3 $45 $82 $11; {e}h=*4 sorted $a $55 $b $68; {e}q=-WRONGTYPE Operation against a key holding the wrong kind of value
F CONFIG SET cluster-require-full-coverage no
  = +OK
  took 152
C MULTI ; C PEXPIRE {e}l 150 ; C SADD {d}t 73 44 38 ; C EXEC
  = +OK
  = +QUEUED
  = +QUEUED
  = -CROSSSLOT Keys in request don't hash to the same slot
  took 151
C MULTI ; C HSET {d}h f93 37 ; C PERSIST {d}h ; C DISCARD
  = +OK
  = +QUEUED
  = +QUEUED
  = +OK
  took 152
pause 6000
  took 6996
