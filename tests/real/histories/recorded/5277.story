story 5277
nodes 4 2
conf save 3600 1
begin
  took 2053
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows A, F follows B
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=4 epoch=4 master replicas=1 history=1
  B is ok size=4 epoch=4 master replicas=1 history=2
  C is ok size=4 epoch=4 master history=3
  D is ok size=4 epoch=4 master history=4
  E is ok size=4 epoch=4 slave history=1
  F is ok size=4 epoch=4 slave history=2
  A has
  B has
  C has
  D has
  E has
  F has
D RPUSH {a}l 59 7 49 ; A SET {b}s 80 ; B HSET {c}h a 76 b 16 ; C RPUSH {d}l 88 59 56 ; D SET {e}n 44 ; A SET {f}n 39
  = :3
  = +OK
  = :2
  = :3
  = +OK
  = +OK
  took 197
  A has {b}s=$80; {f}n=$39
  B has {c}h=*4 sorted $a $76 $b $16
  C has {d}l=*3 $88 $59 $56
  D has {a}l=*3 $59 $7 $49; {e}n=$44
  E has as A
  F has as B
A PERSIST {f}h ; A EXISTS {f}s {f}l {f}h ; A RPUSH {f}q 26
  = :0
  = :0
  = :1
  took 305
  A has {b}s=$80; {f}n=$39; {f}q=-WRONGTYPE Operation against a key holding the wrong kind of value
A GET {b}s ; A DEL {b}l {b}h
  = $80
  = :0
  took 268
B waiting BZPOPMIN {d}w 0
  took 218
  B is ok size=4 epoch=4 master replicas=1 history=2; client got -MOVED 11298 @atC
D DEBUG CHANGE-REPL-ID
  = +OK
  took 169
A CLUSTER SAVECONFIG
  = +OK
  took 443
