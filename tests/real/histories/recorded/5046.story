story 5046
nodes 3 2
conf appendonly yes
conf cluster-require-full-coverage no
begin
  took 2116
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master replicas=1 history=2
  C is ok size=3 epoch=3 master history=3
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 slave history=2
  A has
  B has
  C has
  D has
  E has
C SET {a}n 54 ; A SET {b}s 67 ; B SET {c}s 33 ; C SET {d}s 27 ; C RPUSH {e}l 78 24 7 ; A HSET {f}h a 38 b 70
  = +OK
  = +OK
  = +OK
  = +OK
  = :3
  = :2
  took 321
  A has {b}s=$67; {f}h=*4 sorted $a $38 $b $70
  B has {c}s=$33
  C has {a}n=$54; {d}s=$27; {e}l=*3 $78 $24 $7
  D has as A
  E has as B
B CLIENT PAUSE 600 WRITE ; B SET {c}s 1 PX 90 ; B CLIENT UNPAUSE
  = +OK
  = +OK
  = +OK
  took 1008
  B has
  E has
B waiting BZPOPMIN {c}w 0
  took 190
  B is ok size=3 epoch=3 master replicas=1 history=2; client waits
C CLUSTER MEET @ipE @portE @busE
  = +OK
  took 351
C CLUSTER SETSLOT 15363 STABLE
  = +OK
  took 227
