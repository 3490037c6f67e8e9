story 5148
nodes 1 3
begin
  took 2056
  A sees A primary 1 0-16383, B follows A, C follows A, D follows A
  B sees as A
  C sees as A
  D sees as A
  A is ok size=1 epoch=1 master replicas=3 history=1
  B is ok size=1 epoch=1 slave history=1
  C is as B
  D is as B
  A has
  B has
  C has
  D has
A SET {a}n 90 ; A SET {b}s 14 ; A SET {c}s 35 ; A RPUSH {d}l 88 3 29 ; A SET {e}n 52 ; A SET {f}n 38
  = +OK
  = +OK
  = +OK
  = :3
  = +OK
  = +OK
  took 944
  A has {a}n=$90; {b}s=$14; {c}s=$35; {d}l=*3 $88 $3 $29; {e}n=$52; {f}n=$38
  B has as A
  C has as A
  D has as A
A CLUSTER SETSLOT 7365 IMPORTING @idA ; A CLUSTER SETSLOT 7365 MIGRATING @idA ; A MIGRATE @ipA @portA "" 0 2000 KEYS {c}s {c}n {c}l ; A GET {c}s ; A ASKING ; A GET {c}s ; A MIGRATE @ipA @portA "" 0 2000 KEYS {c}h {c}t {c}z ; A CLUSTER SETSLOT 7365 NODE @idA
  = -ERR I'm already the owner of hash slot 7365
  = +OK
  = -IOERR error or timeout reading to target instance
  = $35
  = +OK
  = $35
  = +NOKEY
  = +OK
  took 2738
  A sees A primary 1 0-16383 [7365->-A], B follows A, C follows A, D follows A
  B sees A primary 1 0-16383, B follows A, C follows A, D follows A
  C sees as B
  D sees as B
B stop ; C CLUSTER FAILOVER FORCE ; pause 1600 ; B continue
  = +OK
  took 2330
  A sees A follows C, B follows C, C primary 1 0-16383, D follows C
  B sees as A
  C sees as A
  D sees as A
  A is ok size=1 epoch=1 slave history=1 before=2
  B is as A
  C is ok size=1 epoch=1 master replicas=3 history=1 before=2
  D is as A
A CLUSTER SETSLOT 7365 IMPORTING @idA ; A CLUSTER SETSLOT 7365 MIGRATING @idA ; A MIGRATE @ipA @portA "" 0 2000 KEYS {c}s {c}n {c}l ; A GET {c}s ; A ASKING ; A GET {c}s ; A MIGRATE @ipA @portA "" 0 2000 KEYS {c}h {c}t {c}z ; A CLUSTER SETSLOT 7365 NODE @idA ; pause 200 ; A CLUSTER SETSLOT 7365 NODE @idA
  = -ERR Please use SETSLOT only with masters.
  = -ERR Please use SETSLOT only with masters.
  = -MOVED 7365 @atC
  = -MOVED 7365 @atC
  = +OK
  = -MOVED 7365 @atC
  = -MOVED 7365 @atC
  = -ERR Please use SETSLOT only with masters.
  = -ERR Please use SETSLOT only with masters.
  took 871
D CLUSTER FAILOVER
  = +OK
  took 653
  A sees A follows D, B follows D, C follows D, D primary 1 0-16383
  C is as A
  D is ok size=1 epoch=1 master replicas=3 history=1 before=2
A CLUSTER FORGET @idD ; B CLUSTER FORGET @idD ; C CLUSTER FORGET @idD ; D CLUSTER FORGET @idD
  = -ERR Can't forget my master!
  = -ERR Can't forget my master!
  = -ERR Can't forget my master!
  = -ERR I tried hard but I can't forget myself...
  took 175
B PING ; B GET {d}s ; B READWRITE
  = +PONG
  = -MOVED 11298 @atD
  = +OK
  took 375
D CLUSTER SETSLOT 11298 IMPORTING @idD ; D CLUSTER SETSLOT 11298 MIGRATING @idD ; D MIGRATE @ipD @portD "" 0 2000 COPY KEYS {d}s {d}n {d}l ; D GET {d}s ; D ASKING ; D GET {d}s ; D MIGRATE @ipD @portD "" 0 2000 KEYS {d}h {d}t {d}z ; D CLUSTER SETSLOT 11298 NODE @idD ; pause 200 ; D CLUSTER SETSLOT 11298 NODE @idD
  = -ERR I'm already the owner of hash slot 11298
  = +OK
  = -IOERR error or timeout reading to target instance
  = _
  = +OK
  = _
  = +NOKEY
  = +OK
  = +OK
  took 2541
  D sees A follows D, B follows D, C follows D, D primary 1 0-16383 [11298->-D]
D waiting BLPOP {f}q 0
  took 528
  D is ok size=1 epoch=1 master replicas=3 history=1 before=2; client waits
