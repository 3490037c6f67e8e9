about the destination of an import does not count itself in cluster_size
story 1266
nodes 4 2
profile redis-8.6.2
empty 1
begin
  took 2155
  A sees A primary 1, B primary 2 0-5460, C primary 3 5461-10921, D primary 4 10922-16383, E follows A, F follows B
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=3 epoch=4 master replicas=1 history=1
  B is ok size=3 epoch=4 master replicas=1 history=2
  C is ok size=3 epoch=4 master history=3
  D is ok size=3 epoch=4 master history=4
  E is ok size=3 epoch=4 slave history=1
  F is ok size=3 epoch=4 slave history=2
  A has
  B has
  C has
  D has
  E has
  F has
D SET {a}s 2 ; B SET {b}s 21 ; C SET {c}n 77 ; D SET {d}s 22 ; D SET {e}n 52 ; B RPUSH {f}l 63 77 89
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  = :3
  took 152
  B has {b}s=$21; {f}l=*3 $63 $77 $89
  C has {c}n=$77
  D has {a}s=$2; {d}s=$22; {e}n=$52
  F has as B
D MULTI ; D ZADD {a}w 51 m57 ; D PERSIST {a}h ; D LRANGE {d}l 0 -1 ; D EXEC
  = +OK
  = +QUEUED
  = +QUEUED
  = +QUEUED
  = -CROSSSLOT Keys in request don't hash to the same slot
  took 167
A MGET {d}s {d}n ; A PEXPIRE {d}l 150 ; A XADD {d}x 155-1 f v
  = -MOVED 11298 @atD
  = -MOVED 11298 @atD
  = -MOVED 11298 @atD
  took 155
F CONFIG SET appendonly yes
  = +OK
  took 159
A CLUSTER MIGRATION IMPORT 3300 3300
  = kind 3
  took 9908
  A sees A primary 4 3300, B primary 1 0-3299 3301-5460, C primary 2 5461-10921, D primary 3 10922-16383, E follows A, F follows B
  A is ok size=3 epoch=4 master replicas=1 history=1; migration 3300-3300 import completed
  B is ok size=4 epoch=4 master replicas=1 history=2; migration 3300-3300 migrate completed
  C is ok size=4 epoch=4 master history=3
  D is ok size=4 epoch=4 master history=4
  E is ok size=4 epoch=4 slave history=1
  F is ok size=4 epoch=4 slave history=2
  A has {b}s=$21
  B has {f}l=*3 $63 $77 $89
  E has as A
