story 5301
nodes 3 3
conf cluster-require-full-coverage no
begin
  took 2061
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
C HSET {a}h a 65 b 21 ; A SET {b}n 40 ; B HSET {c}h a 72 b 87 ; C RPUSH {d}l 68 88 81 ; C HSET {e}h a 78 b 49 ; A RPUSH {f}l 28 83 75
  = :2
  = +OK
  = :2
  = :3
  = :2
  = :3
  took 192
  A has {b}n=$40; {f}l=*3 $28 $83 $75
  B has {c}h=*4 sorted $a $72 $b $87
  C has {a}h=*4 sorted $a $65 $b $21; {d}l=*3 $68 $88 $81; {e}h=*4 sorted $a $78 $b $49
  D has as A
  E has as B
  F has as C
C CLUSTER FORGET @idB
  = +OK
  took 275
  C sees A primary 1 0-5460, C primary 3 10922-16383, D follows A, E follows nobody, F follows C
  C is ok ok=10923 size=2 epoch=3 master replicas=1 history=3
A CLUSTER SETSLOT 11298 NODE @idA
  = +OK
  took 717
F ASKING ; F GET {a}s ; F READWRITE
  = +OK
  = -MOVED 15495 @atC
  = +OK
  took 194
A waiting WAIT 4 0
  took 194
  A is ok size=3 epoch=3 master replicas=1 history=1; client waits
E CLUSTER MEET @ipF @portF @busF
  = +OK
  took 661
C waiting WAIT 5 2000
  took 2062
  C is ok ok=10923 size=2 epoch=3 master replicas=1 history=3; client got :1
A CLUSTER SET-CONFIG-EPOCH 3
  = -ERR The user can assign a config epoch only when the node does not know any other node.
  took 152
