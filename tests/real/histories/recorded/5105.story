story 5105
nodes 4 2
conf save 3600 1
begin
  took 2052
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
D SET {a}n 94 ; A SET {b}n 67 ; B SET {c}n 96 ; C RPUSH {d}l 39 0 1 ; D HSET {e}h a 74 b 47 ; A RPUSH {f}l 6 13 50
  = +OK
  = +OK
  = +OK
  = :3
  = :2
  = :3
  took 822
  A has {b}n=$67; {f}l=*3 $6 $13 $50
  B has {c}n=$96
  C has {d}l=*3 $39 $0 $1
  D has {a}n=$94; {e}h=*4 sorted $a $74 $b $47
  E has as A
  F has as B
A RPUSH {b}l 71 33 ; A COPY {b}s {b}n REPLACE ; A APPEND {b}s 69
  = :2
  = :0
  = :2
  took 153
  A has {b}l=*2 $71 $33; {b}n=$67; {b}s=$69; {f}l=*3 $6 $13 $50
B CLIENT PAUSE 800 WRITE ; B SET {c}s 1 PX 90
  = +OK
  = +OK
  took 1403
C RPUSH {d}l 66 2 ; C SADD {d}t 78 74 29
  = :5
  = :3
  took 175
  C has {d}l=*5 $39 $0 $1 $66 $2; {d}t=*3 sorted $29 $74 $78
F BGREWRITEAOF
  = +Background append only file rewriting started
  took 172
