story 5246
nodes 2 2
conf save 3600 1
begin
  took 2090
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
B SET {a}n 62 ; A HSET {b}h a 23 b 15 ; A RPUSH {c}l 80 81 23 ; B RPUSH {d}l 9 26 95 ; B HSET {e}h a 56 b 99 ; A SET {f}s 24
  = +OK
  = :2
  = :3
  = :3
  = :2
  = +OK
  took 978
  A has {b}h=*4 sorted $a $23 $b $15; {c}l=*3 $80 $81 $23; {f}s=$24
  B has {a}n=$62; {d}l=*3 $9 $26 $95; {e}h=*4 sorted $a $56 $b $99
  C has as A
  D has as B
A CONFIG REWRITE
  = +OK
  took 1075
C CLUSTER REPLICATE @idA
  = +OK
  took 379
A CLUSTER MEET @ipA @portA @busA
  = +OK
  took 505
D CLUSTER DELSLOTS 3168
  = +OK
  took 871
pause 6000
  took 6787
