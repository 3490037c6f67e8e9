story 109
nodes 4 2
profile valkey-9.1.0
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
D RPUSH {a}l 11 36 50 ; A RPUSH {b}l 79 25 32 ; B HSET {c}h a 29 b 4 ; C SET {d}n 59 ; D SET {e}n 0 ; A SET {f}n 15
  = :3
  = :3
  = :2
  = +OK
  = +OK
  = +OK
  took 154
  A has {b}l=*3 $79 $25 $32; {f}n=$15
  B has {c}h=*4 sorted $a $29 $b $4
  C has {d}n=$59
  D has {a}l=*3 $11 $36 $50; {e}n=$0
  E has as A
  F has as B
B FLUSHALL
  = +OK
  took 151
  B has
  F has
D DEBUG CHANGE-REPL-ID
  = +OK
  took 151
F kill
  took 1454
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows A, F follows B fail
  F sees
  B is ok size=4 epoch=4 master history=2
  F is down
F kill ; F start empty
  took 323
  A sees A primary 1 0-4095, B primary 2 4096-8191, C primary 3 8192-12287, D primary 4 12288-16383, E follows A, oldF at ? follows B fail noaddr unlinked
  F sees F primary 0
  F is fail ok=0 size=0 epoch=0 master history=5
B CLUSTER ADDSLOTS 7365
  = -ERR Slot 7365 is already busy
  took 154
E CLUSTER FAILOVER
  = +OK
  took 256
  A sees A follows E, B primary 1 4096-8191, C primary 2 8192-12287, D primary 3 12288-16383, E primary 4 0-4095, oldF at ? follows B fail noaddr unlinked
  A is ok size=4 epoch=4 slave history=1 before=2
  B is ok size=4 epoch=4 master history=3
  C is ok size=4 epoch=4 master history=4
  D is ok size=4 epoch=4 master history=5
  E is ok size=4 epoch=4 master replicas=1 history=1 before=2
  F is fail ok=0 size=0 epoch=0 master history=6
pause 6000
  took 6158
