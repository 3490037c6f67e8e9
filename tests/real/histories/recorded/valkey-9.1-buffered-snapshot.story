about the child of a migration sends its keys in buffers
story 1408
nodes 3 3
profile valkey-9.1.0
conf appendonly yes
begin
  took 2157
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
C SET {a}n 44 ; A SET {b}n 74 ; B SET {c}s 99 ; C SET {d}n 76 ; C RPUSH {e}l 43 67 59 ; A SET {f}s 85
  = +OK
  = +OK
  = +OK
  = +OK
  = :3
  = +OK
  took 160
  A has {b}n=$74; {f}s=$85
  B has {c}s=$99
  C has {a}n=$44; {d}n=$76; {e}l=*3 $43 $67 $59
  D has as A
  E has as B
  F has as C
B CLUSTER BUMPEPOCH
  = +BUMPED 4
  took 164
  A sees A primary 1 0-5460, B primary 3 5461-10921, C primary 2 10922-16383, D follows A, E follows B, F follows C
C CONFIG SET rdb-key-save-delay 700000 ; C CLUSTER MIGRATESLOTS SLOTSRANGE 11298 11298 NODE @idA ; pause 350 ; C CONFIG SET rdb-key-save-delay 0 ; A CLUSTER COUNTKEYSINSLOT 11298
  = +OK
  = +OK
  = +OK
  = :0
  took 9428
  A sees A primary 3 0-5460 11298, B primary 2 5461-10921, C primary 1 10922-11297 11299-16383, D follows A, E follows B, F follows C
  A is ok size=3 epoch=3 master replicas=1 history=1; migration IMPORT 11298-11298 success
  C is ok size=3 epoch=3 master replicas=1 history=3; migration EXPORT 11298-11298 success
  D is ok size=3 epoch=3 slave history=1; migration IMPORT 11298-11298 success
  A has {b}n=$74; {d}n=$76; {f}s=$85
  C has {a}n=$44; {e}l=*3 $43 $67 $59
