story 5251
nodes 3 1
conf appendonly yes
begin
  took 2176
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A
  B sees as A
  C sees as A
  D sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master history=2
  C is ok size=3 epoch=3 master history=3
  D is ok size=3 epoch=3 slave history=1
  A has
  B has
  C has
  D has
C SET {a}s 15 ; A RPUSH {b}l 89 22 11 ; B HSET {c}h a 42 b 45 ; C SET {d}s 2 ; C RPUSH {e}l 81 78 81 ; A RPUSH {f}l 37 46 88
  = +OK
  = :3
  = :2
  = +OK
  = :3
  = :3
  took 1112
  A has {b}l=*3 $89 $22 $11; {f}l=*3 $37 $46 $88
  B has {c}h=*4 sorted $a $42 $b $45
  C has {a}s=$15; {d}s=$2; {e}l=*3 $81 $78 $81
  D has as A
C CLUSTER SETSLOT 15495 MIGRATING @idC
  = +OK
  took 528
  C sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383 [15495->-C], D follows A
C INCRBY {e}n 47
  = :47
  took 356
  C has {a}s=$15; {d}s=$2; {e}l=*3 $81 $78 $81; {e}n=$47
A RENAME {f}s {f}n ; A DEL {f}l {f}h ; A DEL {f}s
  = -ERR no such key
  = :1
  = :0
  took 442
  A has {b}l=*3 $89 $22 $11
B CLUSTER FORGET @idB
  = -ERR I tried hard but I can't forget myself...
  took 548
D SHUTDOWN
  = no answer
  took 1607
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A fail
  C sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383 [15495->-C], D follows A fail
  D sees
  A is ok size=3 epoch=3 master history=1
  D is down
  D has
pause 6000
  took 6390
