about scenarios/incidents/big-key.lua: MIGRATE of one key takes longer than the node timeout, its owner is replaced meanwhile, and the
about target refuses everything until its mark is gone; with a longer timeout the key arrives, and every node keeps its role
story 9005
nodes 5 1
grain 30 75
begin
  took 1552
  A sees A primary 1 0-3275, B primary 2 3276-6552, C primary 3 6553-9829, D primary 4 9830-13106, E primary 5 13107-16383, F follows A
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is fail size=1 epoch=5 master replicas=1 history=1
  B is fail size=1 epoch=5 master history=2
  C is fail size=1 epoch=5 master history=3
  D is fail size=1 epoch=5 master history=4
  E is fail size=1 epoch=5 master history=5
  F is ok size=5 epoch=5 slave history=1
  A has
  B has
  C has
  D has
  E has
  F has
A CONFIG SET cluster-node-timeout 60000 ; B CONFIG SET cluster-node-timeout 60000 ; C CONFIG SET cluster-node-timeout 60000 ; D CONFIG SET cluster-node-timeout 60000 ; E CONFIG SET cluster-node-timeout 60000 ; F CONFIG SET cluster-node-timeout 60000
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  took 453
  A is ok size=5 epoch=5 master replicas=1 history=1
  B is ok size=5 epoch=5 master history=2
  C is ok size=5 epoch=5 master history=3
  D is ok size=5 epoch=5 master history=4
  E is ok size=5 epoch=5 master history=5
A fill {f}x 3000000
  took 17445
  A has {f}x=+hash
  F has as A
A CONFIG SET cluster-node-timeout 1000 ; B CONFIG SET cluster-node-timeout 1000 ; C CONFIG SET cluster-node-timeout 1000 ; D CONFIG SET cluster-node-timeout 1000 ; E CONFIG SET cluster-node-timeout 1000 ; F CONFIG SET cluster-node-timeout 1000
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  took 154
B CLUSTER SETSLOT 3168 IMPORTING @idA ; A CLUSTER SETSLOT 3168 MIGRATING @idB
  = +OK
  = +OK
  took 180
  A sees A primary 1 0-3275 [3168->-B], B primary 2 3276-6552, C primary 3 6553-9829, D primary 4 9830-13106, E primary 5 13107-16383, F follows A
  B sees A primary 1 0-3275, B primary 2 3276-6552 [3168-<-A], C primary 3 6553-9829, D primary 4 9830-13106, E primary 5 13107-16383, F follows A
  C sees A primary 1 0-3275, B primary 2 3276-6552, C primary 3 6553-9829, D primary 4 9830-13106, E primary 5 13107-16383, F follows A
  D sees as C
  E sees as C
  F sees as C
A waiting MIGRATE @ipB @portB {f}x 0 60000 ; pause 30000
  took 30288
  A sees A follows F, B primary 1 3276-6552, C primary 2 6553-9829, D primary 3 9830-13106, E primary 4 13107-16383, F primary 5 0-3275
  B sees A follows F, B primary 1 3276-6552 [3168-<-A], C primary 2 6553-9829, D primary 3 9830-13106, E primary 4 13107-16383, F primary 5 0-3167 3169-3275
  C sees as A
  D sees as A
  E sees as A
  F sees as A
  A is ok size=5 epoch=5 slave history=1 before=2; client got -ERR Target instance replied with error: CLUSTERDOWN The cluster is down
  B is fail ok=16383 size=5 epoch=5 master history=3
  C is ok size=5 epoch=5 master history=4
  D is ok size=5 epoch=5 master history=5
  E is ok size=5 epoch=5 master history=6
  F is ok size=5 epoch=5 master replicas=1 history=1 before=2
B CLUSTER SETSLOT 3168 STABLE
  = +OK
  took 456
  B sees as A
  B is ok size=5 epoch=5 master history=3
A CONFIG SET cluster-node-timeout 60000 ; B CONFIG SET cluster-node-timeout 60000 ; C CONFIG SET cluster-node-timeout 60000 ; D CONFIG SET cluster-node-timeout 60000 ; E CONFIG SET cluster-node-timeout 60000 ; F CONFIG SET cluster-node-timeout 60000
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  took 188
B CLUSTER SETSLOT 3168 IMPORTING @idF ; F CLUSTER SETSLOT 3168 MIGRATING @idB
  = +OK
  = +OK
  took 212
  B sees A follows F, B primary 1 3276-6552 [3168-<-F], C primary 2 6553-9829, D primary 3 9830-13106, E primary 4 13107-16383, F primary 5 0-3275
  F sees A follows F, B primary 1 3276-6552, C primary 2 6553-9829, D primary 3 9830-13106, E primary 4 13107-16383, F primary 5 0-3275 [3168->-B]
F waiting MIGRATE @ipB @portB {f}x 0 60000 ; pause 15000
  took 25987
  F is ok size=5 epoch=5 master replicas=1 history=1 before=2; client got +OK
  A has
  B has {f}x=-MOVED 3168 @atF
  F has
B CLUSTER SETSLOT 3168 NODE @idB ; F CLUSTER SETSLOT 3168 NODE @idB
  = +OK
  = +OK
  took 565
  A sees A follows F, B primary 5 3168 3276-6552, C primary 1 6553-9829, D primary 2 9830-13106, E primary 3 13107-16383, F primary 4 0-3167 3169-3275
  B sees as A
  F sees as A
  B has {f}x=+hash
A CONFIG SET cluster-node-timeout 1000 ; B CONFIG SET cluster-node-timeout 1000 ; C CONFIG SET cluster-node-timeout 1000 ; D CONFIG SET cluster-node-timeout 1000 ; E CONFIG SET cluster-node-timeout 1000 ; F CONFIG SET cluster-node-timeout 1000
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  took 565
