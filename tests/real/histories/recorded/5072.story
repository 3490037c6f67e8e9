story 5072
nodes 1 3
begin
  took 2063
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
A HSET {a}h a 56 b 12 ; A SET {b}n 48 ; A RPUSH {c}l 26 73 31 ; A RPUSH {d}l 47 1 74 ; A RPUSH {e}l 81 52 95 ; A SET {f}s 11
  = :2
  = +OK
  = :3
  = :3
  = :3
  = +OK
  took 308
  A has {a}h=*4 sorted $a $56 $b $12; {b}n=$48; {c}l=*3 $26 $73 $31; {d}l=*3 $47 $1 $74; {e}l=*3 $81 $52 $95; {f}s=$11
  B has as A
  C has as A
  D has as A
D ASKING ; D GET {b}s ; D READWRITE
  = +OK
  = -MOVED 3300 @atA
  = +OK
  took 153
A SET {a}s 85 PX 120
  = +OK
  took 356
C DEBUG LOADAOF
  = no answer
  took 1617
  A sees A primary 1 0-16383, B follows A, C follows A fail, D follows A
  C sees
  A is ok size=1 epoch=1 master replicas=2 history=1
  C is down
  C has
D DEBUG RELOAD
  = +OK
  took 296
pause 6000
  took 6174
