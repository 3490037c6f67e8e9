about the broadcast of a SETSLOT NODE that has waited for a replica comes with the next event
story 1
nodes 3 1
profile valkey-9.1.0
begin
  took 2153 +21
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
A CLUSTER SETSLOT 7365 IMPORTING @idB ; B CLUSTER SETSLOT 7365 MIGRATING @idA ; A CLUSTER SETSLOT 7365 NODE @idA ; pause 15 ; C GET {c}s
  = +OK
  = +OK
  = +OK
  = -MOVED 7365 @atB
  took 184 +13
  A sees A primary 3 0-5460 7365, B primary 1 5461-7364 7366-10921, C primary 2 10922-16383, D follows A
