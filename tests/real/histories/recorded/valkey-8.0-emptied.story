about one primary loses its slots to a claim, and another returns with an empty disk
story 3
nodes 4 2
profile valkey-8.0.1
conf cluster-allow-replica-migration no
begin
  took 2161 +3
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
A SET {b}s 1 ; B SET {c}s 2 ; D SET {e}s 3
  = +OK
  = +OK
  = +OK
  took 157 +5
  A has {b}s=$1
  B has {c}s=$2
  D has {e}s=$3
  E has as A
  F has as B
C CLUSTER BUMPEPOCH ; C CLUSTER DELSLOTSRANGE 12288 16383 ; C CLUSTER ADDSLOTSRANGE 12288 16383
  = +BUMPED 5
  = +OK
  = +OK
  took 352 +109
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 4 8192-16383, D primary 3, E follows A, F follows B
  A is ok size=3 epoch=4 master replicas=1 history=1
  B is ok size=3 epoch=4 master replicas=1 history=2
  C is ok size=3 epoch=4 master history=3
  D is ok size=3 epoch=4 master history=4
  E is ok size=3 epoch=4 slave history=1
  F is ok size=3 epoch=4 slave history=2
  D has {e}s=-MOVED 15363 @atC
A kill ; A start empty
  took 565 +35
  A sees A primary 0
  B sees B primary 2 4096-8191, C primary 4 8192-16383, D primary 3, E follows oldA, F follows B, oldA at ? primary 1 noaddr unlinked 0-4095
  C sees as B
  D sees as B
  E sees as B
  F sees as B
  A is fail ok=0 size=0 epoch=0 master replicas=1 history=1
  A has
  E has
F CLUSTER RESET SOFT
  = +OK
  took 254 +9
  B sees B primary 2 4096-8191, C primary 4 8192-16383, D primary 3, E follows oldA, F primary 0, oldA at ? primary 1 noaddr unlinked 0-4095
  F sees F primary 0
  B is ok size=3 epoch=4 master history=2
  F is fail ok=0 size=0 epoch=4 master history=5 before=2
  F has
