story 5090
nodes 3 3
begin
  took 2083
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
C SET {a}s 18 ; A HSET {b}h a 90 b 4 ; B RPUSH {c}l 6 14 24 ; C RPUSH {d}l 87 81 24 ; C SET {e}s 47 ; A RPUSH {f}l 54 87 79
  = +OK
  = :2
  = :3
  = :3
  = +OK
  = :3
  took 193
  A has {b}h=*4 sorted $a $90 $b $4; {f}l=*3 $54 $87 $79
  B has {c}l=*3 $6 $14 $24
  C has {a}s=$18; {d}l=*3 $87 $81 $24; {e}s=$47
  D has as A
  E has as B
  F has as C
A CLUSTER SETSLOT 3300 STABLE
  = +OK
  took 188
F CLUSTER BUMPEPOCH
  = +BUMPED 4
  took 515
  A is ok size=3 epoch=4 master replicas=1 history=1
  B is ok size=3 epoch=4 master replicas=1 history=2
  C is ok size=3 epoch=4 master replicas=1 history=3
  D is ok size=3 epoch=4 slave history=1
  E is ok size=3 epoch=4 slave history=2
  F is ok size=3 epoch=4 slave history=3
D CLUSTER FAILOVER TAKEOVER
  = +OK
  took 664
  A sees A follows D, B primary 1 5461-10921, C primary 2 10922-16383, D primary 3 0-5460, E follows B, F follows C
  A is ok size=3 epoch=3 slave history=1 before=2
  B is ok size=3 epoch=3 master replicas=1 history=3
  C is ok size=3 epoch=3 master replicas=1 history=4
  D is ok size=3 epoch=3 master replicas=1 history=1 before=2
  E is ok size=3 epoch=3 slave history=3
  F is ok size=3 epoch=3 slave history=4
C CLUSTER SETSLOT 15363 IMPORTING @idC ; C CLUSTER SETSLOT 15363 MIGRATING @idC ; C MIGRATE @ipC @portC "" 0 2000 COPY KEYS {e}s {e}n {e}l ; C GET {e}s ; C ASKING ; C GET {e}s ; C MIGRATE @ipC @portC "" 0 2000 KEYS {e}h {e}t {e}z
  = -ERR I'm already the owner of hash slot 15363
  = +OK
  = -IOERR error or timeout reading to target instance
  = $47
  = +OK
  = $47
  = +NOKEY
  took 3275
  A sees A follows D, B primary 1 5461-10921, C follows F, D primary 2 0-5460, E follows B, F primary 3 10922-16383
  C is ok size=3 epoch=3 slave history=4 before=5
  F is ok size=3 epoch=3 master replicas=1 history=4 before=5
A CLUSTER REPLICATE @idC
  = -ERR I can only replicate a master, not a replica.
  took 212
E kill ; E CLUSTER FAILOVER TAKEOVER ; pause 700 ; E start
  = no answer
  took 2073
E FLUSHALL ; E CLUSTER RESET HARD ; pause 300 ; E CLUSTER MEET @ipD @portD @busD
  = -READONLY You can't write against a read only replica.
  = +OK
  = +OK
  took 1207
  A sees A follows D, B primary 1 5461-10921, C follows F, D primary 2 0-5460, E primary 0, F primary 3 10922-16383, oldE at ? follows B noaddr unlinked
  E sees A follows D, B primary 1 5461-10921, C follows F, D primary 2 0-5460, E primary 0, F primary 3 10922-16383
  B is ok size=3 epoch=3 master history=3
  E is ok size=3 epoch=3 master history=6 before=3
  E has
C PEXPIRE {d}l 150
  = -MOVED 11298 @atF
  took 152
