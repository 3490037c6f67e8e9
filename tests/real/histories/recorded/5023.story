story 5023
nodes 2 2
begin
  took 2145
  A sees A primary 1 0-8191, B primary 2 8192-16383, C follows A, D follows B
  B sees as A
  C sees as A
  D sees as A
  A is ok size=2 epoch=2 master replicas=1 history=1
  B is ok size=2 epoch=2 master replicas=1 history=2
  C is ok size=2 epoch=2 slave history=1
  D is ok size=2 epoch=2 slave history=2
  A has
  B has
  C has
  D has
B HSET {a}h a 81 b 0 ; A SET {b}s 2 ; A SET {c}s 50 ; B SET {d}s 7 ; B SET {e}n 74 ; A HSET {f}h a 49 b 89
  = :2
  = +OK
  = +OK
  = +OK
  = +OK
  = :2
  took 791
  A has {b}s=$2; {c}s=$50; {f}h=*4 sorted $a $49 $b $89
  B has {a}h=*4 sorted $a $81 $b $0; {d}s=$7; {e}n=$74
  C has as A
  D has as B
C CLUSTER FAILOVER TAKEOVER
  = +OK
  took 634
  A sees A follows C, B primary 1 8192-16383, C primary 2 0-8191, D follows B
  A is ok size=2 epoch=2 slave history=1 before=2
  B is ok size=2 epoch=2 master replicas=1 history=3
  C is ok size=2 epoch=2 master replicas=1 history=1 before=2
  D is ok size=2 epoch=2 slave history=3
B CLUSTER FAILOVER
  = -ERR You should send CLUSTER FAILOVER to a replica
  took 508
B kill ; pause 200 ; B start
  took 2857
  B has
  D has
B CONFIG REWRITE
  = +OK
  took 172
B stop ; pause 2600 ; B continue
  took 3763
A MULTI ; A RPUSH {d}q 32 ; A EXPIRE {f}h 50000 ; A GETDEL {f}n ; A EXEC
  = +OK
  = -MOVED 11298 @atB
  = -MOVED 3168 @atC
  = -MOVED 3168 @atC
  = -EXECABORT Transaction discarded because of previous errors.
  took 152
A CLUSTER SET-CONFIG-EPOCH 8
  = -ERR The user can assign a config epoch only when the node does not know any other node.
  took 151
C CLUSTER SETSLOT 7365 IMPORTING @idC ; C CLUSTER SETSLOT 7365 MIGRATING @idC ; C MIGRATE @ipC @portC "" 0 2000 REPLACE KEYS {c}s {c}n {c}l ; C GET {c}s ; C ASKING ; C GET {c}s ; C MIGRATE @ipC @portC "" 0 2000 KEYS {c}h {c}t {c}z
  = -ERR I'm already the owner of hash slot 7365
  = +OK
  = -IOERR error or timeout reading to target instance
  = $50
  = +OK
  = $50
  = +NOKEY
  took 3125
  C sees A follows C, B primary 1 8192-16383, C primary 2 0-8191 [7365->-C], D follows B
