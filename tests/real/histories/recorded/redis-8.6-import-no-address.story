about an import from a node without an address fails at once
story 2384
nodes 3 1
profile redis-8.6.2
conf appendonly yes
conf save 3600 1
begin
  took 2155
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
C SET {a}s 6 ; A HSET {b}h a 4 b 57 ; B SET {c}n 18 ; C SET {d}n 61 ; C SET {e}n 18 ; A HSET {f}h a 84 b 84
  = +OK
  = :2
  = +OK
  = +OK
  = +OK
  = :2
  took 166
  A has {b}h=*4 sorted $a $4 $b $57; {f}h=*4 sorted $a $84 $b $84
  B has {c}n=$18
  C has {a}s=$6; {d}n=$61; {e}n=$18
  D has as A
B FLUSHALL ; B CLUSTER RESET HARD ; pause 300 ; B CLUSTER MEET @ipB @portB @busB
  = +OK
  = +OK
  = +OK
  took 582
  A sees A primary 1 0-5460, C primary 3 10922-16383, D follows A, oldB at ? primary 2 noaddr unlinked 5461-10921
  B sees B primary 0
  B is fail ok=0 size=0 epoch=0 master history=2
  B has
B CONFIG SET rdb-key-save-delay 700000 ; C CLUSTER MIGRATION IMPORT 5461 10921 ; pause 350 ; B CONFIG SET rdb-key-save-delay 0 ; B FLUSHALL
  = +OK
  = kind 3
  = +OK
  = +OK
  took 12544
  C is ok size=3 epoch=3 master history=3; migration 5461-10921 import failed
