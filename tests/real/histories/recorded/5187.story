story 5187
nodes 3 2
conf save 3600 1
begin
  took 2056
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
C SET {a}n 68 ; A HSET {b}h a 73 b 42 ; B SET {c}n 12 ; C SET {d}n 85 ; C SET {e}n 98 ; A SET {f}n 17
  = +OK
  = :2
  = +OK
  = +OK
  = +OK
  = +OK
  took 322
  A has {b}h=*4 sorted $a $73 $b $42; {f}n=$17
  B has {c}n=$12
  C has {a}n=$68; {d}n=$85; {e}n=$98
  D has as A
  E has as B
C SPOP {a}t 9 ; C INCRBY {a}n 30
  = *0
  = :98
  took 183
  C has {a}n=$98; {d}n=$85; {e}n=$98
A CLUSTER ADDSLOTS 3300
  = -ERR Slot 3300 is already busy
  took 1136
C LPOP {a}l ; C DEL {a}l {a}h ; C UNLINK {a}z
  = _
  = :0
  = :0
  took 841
A waiting WAIT 4 0
  took 820
  A is ok size=3 epoch=3 master replicas=1 history=1; client waits
A CONFIG SET replica-serve-stale-data no
  = +OK
  took 406
D CLIENT PAUSE 600 ALL
  = +OK
  took 514
C SET {a}s 21 ; C ZADD {a}z 26 m52
  = +OK
  = :1
  took 1338
  C has {a}n=$98; {a}s=$21; {a}z=*2 $m52 $26; {d}n=$85; {e}n=$98
E CLUSTER FAILOVER
  = +OK
  took 1994
  A sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921
  B is ok size=3 epoch=3 slave history=2 before=3
  C is ok size=3 epoch=3 master history=4
  E is ok size=3 epoch=3 master replicas=1 history=2 before=3
pause 6000
  took 6415
