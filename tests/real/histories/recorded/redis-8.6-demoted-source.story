story 600451
nodes 3 3
profile redis-8.6.2
conf cluster-allow-replica-migration no
begin
  took 2153 +11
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
C SET {a}s 19 ; A SET {b}n 2 ; B SET {c}s 68 ; C HSET {d}h a 67 b 64 ; C SET {e}n 31 ; A HSET {f}h a 92 b 9
  = +OK
  = +OK
  = +OK
  = :2
  = +OK
  = :2
  took 154 +8
  A has {b}n=$2; {f}h=*4 sorted $a $92 $b $9
  B has {c}s=$68
  C has {a}s=$19; {d}h=*4 sorted $a $67 $b $64; {e}n=$31
  D has as A
  E has as B
  F has as C
B RENAME {c}s {c}n
  = +OK
  took 152 +44
  B has {c}n=$68
A SET {b}n 1 EX 100000 ; A CONFIG SET maxmemory-policy volatile-lfu maxmemory 1 ; pause 50 ; A SET {b}s 24 ; A CONFIG SET maxmemory 0
  = +OK
  = +OK
  = -OOM command not allowed when used memory > 'maxmemory'.
  = +OK
  took 249 +66
  A has {f}h=*4 sorted $a $92 $b $9
C CONFIG SET rdb-key-save-delay 700000 ; A CLUSTER MIGRATION IMPORT 15495 15495 ; pause 350 ; C CONFIG SET rdb-key-save-delay 0 ; F CLUSTER FAILOVER TAKEOVER
  = +OK
  = kind 3
  = +OK
  = +OK
  took 16948 +1238
  A sees A primary 3 0-5460 15495, B primary 1 5461-10921, C follows F, D follows A, E follows B, F primary 2 10922-15494 15496-16383
  A is ok size=3 epoch=3 master replicas=1 history=1; migration 15495-15495 import completed
  C is ok size=3 epoch=3 slave history=3; migration 15495-15495 migrate canceled
  F is ok size=3 epoch=3 master replicas=1 history=3 before=4; migration 15495-15495 migrate completed
  A has {a}s=$19; {f}h=*4 sorted $a $92 $b $9
  C has {d}h=*4 sorted $a $67 $b $64; {e}n=$31
