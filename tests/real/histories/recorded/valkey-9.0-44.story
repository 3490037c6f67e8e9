story 44
nodes 3 3
profile valkey-9.0.3
conf appendonly yes
begin
  took 2154 +10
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
C HSET {a}h a 15 b 27 ; A SET {b}s 0 ; B HSET {c}h a 52 b 39 ; C SET {d}s 69 ; C RPUSH {e}l 7 84 24 ; A RPUSH {f}l 96 27 75
  = :2
  = +OK
  = :2
  = +OK
  = :3
  = :3
  took 161 +15
  A has {b}s=$0; {f}l=*3 $96 $27 $75
  B has {c}h=*4 sorted $a $52 $b $39
  C has {a}h=*4 sorted $a $15 $b $27; {d}s=$69; {e}l=*3 $7 $84 $24
  D has as A
  E has as B
  F has as C
C waiting XREAD BLOCK 0 STREAMS {d}x 0
  took 155 +14
  C is ok size=3 epoch=3 master replicas=1 history=3; client waits
C HSET {e}h f62 17 ; C RPUSH {e}q 11 ; C EXPIRE {e}h 50000
  = :1
  = :1
  = :1
  took 159 +15
  C has {a}h=*4 sorted $a $15 $b $27; {d}s=$69; {e}h=*2 sorted $f62 $17 expires; {e}l=*3 $7 $84 $24; {e}q=-WRONGTYPE Operation against a key holding the wrong kind of value
C SET {a}n 1 EX 100000 ; C CONFIG SET maxmemory-policy noeviction maxmemory 1 ; pause 50 ; C RPUSH {a}q 60
  = +OK
  = +OK
  = -OOM command not allowed when used memory > 'maxmemory'.
  took 204 +11
  C has {a}h=*4 sorted $a $15 $b $27; {a}n=$1 expires; {d}s=$69; {e}h=*2 sorted $f62 $17 expires; {e}l=*3 $7 $84 $24; {e}q=-WRONGTYPE Operation against a key holding the wrong kind of value
C MULTI ; C PEXPIRE {a}l 150 ; C SADD {a}t 57 7 82 ; C APPEND {c}s 88 ; C EXEC
  = +OK
  = +QUEUED
  = -OOM command not allowed when used memory > 'maxmemory'.
  = -MOVED 7365 @atB
  = -EXECABORT Transaction discarded because of previous errors.
  took 158 +14
B CLUSTER BUMPEPOCH ; B CLUSTER DELSLOTSRANGE 0 5460 ; B CLUSTER ADDSLOTSRANGE 0 5460
  = +BUMPED 4
  = +OK
  = +OK
  took 2058 +20
  A sees A follows B, B primary 2 0-10921, C primary 1 10922-16383, D follows B, E follows B, F follows C
  A is ok size=2 epoch=2 slave history=1
  B is ok size=2 epoch=2 master replicas=3 history=1
  C is ok size=2 epoch=2 master replicas=1 history=2; client waits
  D is as A
  E is as A
  F is ok size=2 epoch=2 slave history=2
  A has {c}h=*4 sorted $a $52 $b $39
  B has as A
  E has as A
A CLUSTER BUMPEPOCH ; A CLUSTER DELSLOTSRANGE 10922 16383 ; A CLUSTER ADDSLOTSRANGE 10922 16383
  = +BUMPED 5
  = +OK
  = +OK
  took 954 +5
  A sees A follows B 10922-16383, B primary 1 0-10921, C follows B, D follows B, E follows B, F follows B
  B sees A follows B, B primary 1 0-10921, C follows B, D follows B, E follows B, F follows B
  D sees as B
  E sees as B
  F sees as B
  A is ok size=1 epoch=2 slave history=1
  B is fail ok=10922 size=1 epoch=2 master replicas=5 history=1
  C is ok size=1 epoch=2 slave history=1; client got -MOVED 11298 @atA
  D is fail ok=10922 size=1 epoch=2 slave history=1
  E is as D
  F is as D
  B has {c}h=-CLUSTERDOWN The cluster is down
  C has as A
  D has as B
  E has as B
  F has as B
A CLUSTER RESET SOFT
  = +OK
  took 1355 +5
  A sees A primary 2, B primary 1 0-10921, C follows B, D follows B, E follows B, F follows B
  B sees as A
  C sees A primary 2 10922-16383, B primary 1 0-10921, C follows B, D follows B, E follows B, F follows B
  D sees as A
  E sees as A
  F sees as A
  A is fail ok=10922 size=1 epoch=2 master history=1 before=2
  B is fail ok=10922 size=1 epoch=2 master replicas=4 history=2
  C is ok size=2 epoch=2 slave history=2; client got -MOVED 11298 @atA
  D is fail ok=10922 size=1 epoch=2 slave history=2
  A has
  C has {c}h=*4 sorted $a $52 $b $39
B CONFIG SET appendonly yes
  = +OK
  took 150 +5
C CLUSTER SETSLOT 3168 IMPORTING @idB ; B CLUSTER SETSLOT 3168 MIGRATING @idC ; B MIGRATE @ipC @portC "" 0 2000 KEYS {f}s {f}n {f}l {f}h {f}t {f}z {f}q {f}w {f}x ; pause 20 ; C CLUSTER SETSLOT 3168 NODE @idC ; pause 200 ; B CLUSTER SETSLOT 3168 NODE @idC
  = -ERR Please use SETSLOT only with masters.
  = -ERR Target node is not a master
  = -CLUSTERDOWN The cluster is down
  = -ERR Please use SETSLOT only with masters.
  = -ERR Target node is not a master
  took 373 +2
pause 6000
  took 6156 +5
