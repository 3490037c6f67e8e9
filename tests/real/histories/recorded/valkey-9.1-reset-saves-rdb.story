about CLUSTER RESET of a replica replaces its RDB file
story 1242
nodes 3 2
profile valkey-9.1.0
conf save 3600 1
begin
  took 2153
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
C SET {a}s 13 ; A SET {b}n 94 ; B RPUSH {c}l 33 60 68 ; C HSET {d}h a 58 b 73 ; C HSET {e}h a 0 b 38 ; A HSET {f}h a 89 b 70
  = +OK
  = +OK
  = :3
  = :2
  = :2
  = :2
  took 157
  A has {b}n=$94; {f}h=*4 sorted $a $89 $b $70
  B has {c}l=*3 $33 $60 $68
  C has {a}s=$13; {d}h=*4 sorted $a $58 $b $73; {e}h=*4 sorted $a $0 $b $38
  D has as A
  E has as B
D DEBUG LOADAOF
  = -ERR Error trying to load the AOF files, check server logs.
  took 153
  D has
C CLUSTER SETSLOT 15363 IMPORTING @idB
  = -ERR I'm already the owner of hash slot 15363
  took 153
A CLUSTER BUMPEPOCH ; A CLUSTER DELSLOTSRANGE 5461 10921 ; A CLUSTER ADDSLOTSRANGE 5461 10921
  = +BUMPED 4
  = +OK
  = +OK
  took 1463
  A sees A primary 2 0-10921, B follows A, C primary 1 10922-16383, D follows A, E follows A
  A is ok size=2 epoch=2 master replicas=3 history=1
  B is ok size=2 epoch=2 slave history=1
  C is ok size=2 epoch=2 master history=2
  D is as B
  E is as B
  B has as A
  E has as A
C INCRBY {e}n 39 ; C RENAME {e}s {e}n
  = :39
  = -ERR no such key
  took 151
  C has {a}s=$13; {d}h=*4 sorted $a $58 $b $73; {e}h=*4 sorted $a $0 $b $38; {e}n=$39
B FLUSHALL
  = -READONLY You can't write against a read only replica.
  took 150
E CLUSTER RESET SOFT ; pause 300 ; E CLUSTER MEET @ipA @portA @busA
  = +OK
  = +OK
  took 1560
  A sees A primary 2 0-10921, B follows A, C primary 1 10922-16383, D follows A, E primary 0
  A is ok size=2 epoch=2 master replicas=2 history=1
  E is ok size=2 epoch=2 master history=3 before=1
  E has
C DEBUG LOADAOF
  = -ERR Error trying to load the AOF files, check server logs.
  took 154
  C has
E kill ; B CLUSTER FAILOVER TAKEOVER ; pause 700 ; E start
  = +OK
  took 12999
  A sees A follows B, B primary 2 0-10921, C primary 1 10922-16383, D follows B, E primary 0
  A is ok size=2 epoch=2 slave history=1 before=2
  B is ok size=2 epoch=2 master replicas=2 history=1 before=2
  C is ok size=2 epoch=2 master history=3
  D is as A
  E is ok size=2 epoch=2 master history=4 before=5
