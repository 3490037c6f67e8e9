story 5147
nodes 3 3
conf save 3600 1
conf cluster-require-full-coverage no
begin
  took 2059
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
C SET {a}n 82 ; A HSET {b}h a 60 b 83 ; B RPUSH {c}l 34 28 98 ; C SET {d}s 0 ; C RPUSH {e}l 33 92 27 ; A RPUSH {f}l 64 54 64
  = +OK
  = :2
  = :3
  = +OK
  = :3
  = :3
  took 1706
  A has {b}h=*4 sorted $a $60 $b $83; {f}l=*3 $64 $54 $64
  B has {c}l=*3 $34 $28 $98
  C has {a}n=$82; {d}s=$0; {e}l=*3 $33 $92 $27
  D has as A
  E has as B
  F has as C
B CLUSTER SETSLOT 7365 STABLE
  = +OK
  took 1027
A CLUSTER SETSLOT 3300 IMPORTING @idA ; A CLUSTER SETSLOT 3300 MIGRATING @idA ; A MIGRATE @ipA @portA "" 0 2000 REPLACE KEYS {b}s {b}n {b}l ; A GET {b}s ; A ASKING ; A GET {b}s ; A MIGRATE @ipA @portA "" 0 2000 KEYS {b}h {b}t {b}z ; A CLUSTER SETSLOT 3300 NODE @idA ; pause 200 ; A CLUSTER SETSLOT 3300 NODE @idA
  = -ERR I'm already the owner of hash slot 3300
  = +OK
  = +NOKEY
  = _
  = +OK
  = _
  = -IOERR error or timeout reading to target instance
  = +OK
  = +OK
  took 3258
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F follows C
  A is ok size=3 epoch=3 slave history=1 before=2
  B is ok size=3 epoch=3 master replicas=1 history=3
  C is ok size=3 epoch=3 master replicas=1 history=4
  D is ok size=3 epoch=3 master replicas=1 history=1 before=2
  E is ok size=3 epoch=3 slave history=3
  F is ok size=3 epoch=3 slave history=4
F FLUSHALL ; F CLUSTER RESET HARD ; pause 300 ; F CLUSTER MEET @ipC @portC @busC
  = -READONLY You can't write against a read only replica.
  = +OK
  = +OK
  took 1479
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F primary 0, oldF at ? follows C noaddr unlinked
  F sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F primary 0
  C is ok size=3 epoch=3 master history=4
  F is ok size=3 epoch=3 master history=5 before=4
  F has
A CLUSTER SETSLOT 3168 MIGRATING @idC
  = -ERR Please use SETSLOT only with masters.
  took 673
C PERSIST {d}h ; C RPUSH {d}l 14 36
  = :0
  = :2
  took 1201
  C has {a}n=$82; {d}l=*2 $14 $36; {d}s=$0; {e}l=*3 $33 $92 $27
A CLUSTER SETSLOT 7365 IMPORTING @idB ; B CLUSTER SETSLOT 7365 MIGRATING @idA ; B MIGRATE @ipA @portA "" 0 2000 KEYS {c}s {c}n {c}l ; B GET {c}s ; A ASKING ; A GET {c}s ; B MIGRATE @ipA @portA "" 0 2000 KEYS {c}h {c}t {c}z
  = -ERR Please use SETSLOT only with masters.
  = -ERR Target node is not a master
  = -ERR Target instance replied with error: MOVED 7365 @atB
  = _
  = +OK
  = -MOVED 7365 @atB
  = +NOKEY
  took 440
