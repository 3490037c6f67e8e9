story 2
nodes 3 3
profile redis-8.6.2
begin
  took 2056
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
C SET {a}n 68 ; A SET {b}s 86 ; B SET {c}n 52 ; C SET {d}n 67 ; C RPUSH {e}l 37 65 43 ; A HSET {f}h a 10 b 37
  = +OK
  = +OK
  = +OK
  = +OK
  = :3
  = :2
  took 333
  A has {b}s=$86; {f}h=*4 sorted $a $10 $b $37
  B has {c}n=$52
  C has {a}n=$68; {d}n=$67; {e}l=*3 $37 $65 $43
  D has as A
  E has as B
  F has as C
A MULTI ; A SPOP {e}t 9 ; A EXEC
  = +OK
  = -MOVED 15363 @atC
  = -EXECABORT Transaction discarded because of previous errors.
  took 161
F MULTI ; F GET {d}s ; F PEXPIRE {a}l 150 ; F SET {a}s 48 EX 100000 ; F EXEC
  = +OK
  = -MOVED 11298 @atC
  = -MOVED 15495 @atC
  = -MOVED 15495 @atC
  = -EXECABORT Transaction discarded because of previous errors.
  took 151
C waiting BRPOP {e}q 3
  took 2953
  C is ok size=3 epoch=3 master replicas=1 history=3; client waits
C SET {e}s 88 PX 120 ; C RPUSH {e}q 8 ; C RPUSH {e}q 16
  = +OK
  = :1
  = :1
  took 352
  C is ok size=3 epoch=3 master replicas=1 history=3; client got *2 ${e}q $8
  C has {a}n=$68; {d}n=$67; {e}l=*3 $37 $65 $43; {e}q=-WRONGTYPE Operation against a key holding the wrong kind of value
A waiting BRPOP {f}q 3
  took 2955
  A is ok size=3 epoch=3 master replicas=1 history=1; client waits
A kill ; D CLUSTER FAILOVER TAKEOVER ; pause 1600 ; A start
  = +OK
  took 1881
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F follows C
  A is ok size=3 epoch=3 slave history=1; client disconnected
  D is ok size=3 epoch=3 master replicas=1 history=1 before=4
F CLUSTER RESET ; pause 300 ; F CLUSTER MEET @ipA @portA @busA
  = +OK
  = +OK
  took 1560
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F primary 2
  F sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F primary 0
  C is ok size=3 epoch=3 master history=3; client got *2 ${e}q $8
  F is ok size=3 epoch=3 master history=5 before=3
  F has
D FLUSHALL ; D CLUSTER RESET HARD
  = +OK
  = +OK
  took 264
  A sees A follows oldD, B primary 1 5461-10921, C primary 2 10922-16383, E follows B, F primary 2, oldD at ? primary 3 noaddr unlinked 0-5460
  D sees D primary 0
  F sees A follows oldD, B primary 1 5461-10921, C primary 2 10922-16383, E follows B, F primary 0, oldD at ? primary 3 noaddr unlinked 0-5460
  D is fail ok=0 size=0 epoch=0 master replicas=1 history=1 before=4
  A has
  D has
