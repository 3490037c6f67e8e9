story 5039
nodes 3 1
conf appendonly yes
begin
  took 2063
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A
  B sees as A
  C sees as A
  D sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master history=2
  C is ok size=3 epoch=3 master history=3
  D is ok size=3 epoch=3 slave history=1
  A has
  B has
  C has
  D has
C RPUSH {a}l 55 59 96 ; A SET {b}s 83 ; B SET {c}n 38 ; C SET {d}n 54 ; C RPUSH {e}l 18 96 4 ; A RPUSH {f}l 73 20 41
  = :3
  = +OK
  = +OK
  = +OK
  = :3
  = :3
  took 532
  A has {b}s=$83; {f}l=*3 $73 $20 $41
  B has {c}n=$38
  C has {a}l=*3 $55 $59 $96; {d}n=$54; {e}l=*3 $18 $96 $4
  D has as A
B CLUSTER REPLICATE @idC
  = -ERR To set a master the node must be empty and without assigned slots.
  took 221
D FLUSHALL ; D CLUSTER RESET ; pause 300 ; D CLUSTER MEET @ipC @portC @busC
  = -READONLY You can't write against a read only replica.
  = +OK
  = +OK
  took 2023
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D primary 1
  D sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D primary 0
  A is ok size=3 epoch=3 master history=1
  D is ok size=3 epoch=3 master history=4 before=1
  D has
B UNLINK {c}z
  = :0
  took 602
A kill ; pause 700 ; A start
  took 4433
  D is ok size=3 epoch=3 master history=4 before=5
C CLUSTER MEET @ipB @portB @busB
  = +OK
  took 473
C CLIENT KILL TYPE master
  = :0
  took 643
D READONLY ; D GET {a}s ; D READWRITE
  = +OK
  = -MOVED 15495 @atC
  = +OK
  took 435
A waiting BRPOP {b}q 3
  took 3059
  A is ok size=3 epoch=3 master history=1; client got _
D SHUTDOWN
  = no answer
  took 1562
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D primary 1 fail
  D sees
  D is down
