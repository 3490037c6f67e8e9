story 400065
nodes 3 3
profile redis-8.6.2
conf cluster-require-full-coverage no
begin
  took 2164 +440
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
C RPUSH {a}l 92 70 64 ; A SET {b}n 92 ; B RPUSH {c}l 88 83 34 ; C RPUSH {d}l 81 51 3 ; C SET {e}n 42 ; A SET {f}n 64
  = :3
  = +OK
  = :3
  = :3
  = +OK
  = +OK
  took 360 +451
  A has {b}n=$92; {f}n=$64
  B has {c}l=*3 $88 $83 $34
  C has {a}l=*3 $92 $70 $64; {d}l=*3 $81 $51 $3; {e}n=$42
  D has as A
  E has as B
  F has as C
C PEXPIRE {a}l 150
  = :1
  took 473 +850
  C has {d}l=*3 $81 $51 $3; {e}n=$42
C CONFIG SET rdb-key-save-delay 700000 ; A CLUSTER MIGRATION IMPORT 11298 11298 ; pause 350 ; C CONFIG SET rdb-key-save-delay 0 ; A CLUSTER MIGRATION CANCEL ALL
  = +OK
  = kind 3
  = +OK
  = :1
  took 1073 +640
  A is ok size=3 epoch=3 master replicas=1 history=1; migration 11298-11298 import canceled
  C is ok size=3 epoch=3 master replicas=1 history=3; migration 11298-11298 migrate failed
B CLIENT PAUSE 300 ALL ; B SET {c}s 1 PX 90
  = +OK
  = +OK
  took 1286 +486
A CLUSTER REPLICATE @idC
  = -ERR To set a master the node must be empty and without assigned slots.
  took 691 +447
B CLUSTER SETSLOT 11298 IMPORTING @idA ; A CLUSTER SETSLOT 11298 MIGRATING @idB ; A MIGRATE @ipB @portB "" 0 2000 KEYS {d}s {d}n {d}l {d}h {d}t {d}z {d}q {d}w {d}x ; pause 20 ; B CLUSTER SETSLOT 11298 NODE @idB ; pause 200 ; A CLUSTER SETSLOT 11298 NODE @idB
  = +OK
  = -ERR I'm not the owner of hash slot 11298
  = -MOVED 11298 @atC
  = +OK
  = +OK
  took 59852 +8161
  A sees A primary 1 0-5460, B primary 3 5461-10921 11298, C primary 2 10922-11297 11299-16383, D follows A, E follows B, F follows C
  C is ok size=3 epoch=3 master replicas=1 history=3; migration 11298-11298 migrate canceled
  C has {e}n=$42 (DBSIZE 2)
  F has {e}n=$42
