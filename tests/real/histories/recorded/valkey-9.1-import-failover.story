about the old primary of the target learns that the import has failed
story 1
nodes 3 3
profile valkey-9.1.0
begin
  took 2153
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
A SET {b}s 1
  = +OK
  took 159
  A has {b}s=$1
  D has as A
A CONFIG SET rdb-key-save-delay 700000 ; A CLUSTER MIGRATESLOTS SLOTSRANGE 3300 3300 NODE @idB ; pause 350 ; E CLUSTER FAILOVER TAKEOVER
  = +OK
  = +OK
  = +OK
  took 10332
  A sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  A is ok size=3 epoch=3 master replicas=1 history=1; migration EXPORT 3300-3300 failed
  B is ok size=3 epoch=3 slave history=2 before=3; migration IMPORT 3300-3300 failed
  C is ok size=3 epoch=3 master replicas=1 history=4
  E is ok size=3 epoch=3 master replicas=1 history=2 before=3; migration IMPORT 3300-3300 failed
  F is ok size=3 epoch=3 slave history=4
