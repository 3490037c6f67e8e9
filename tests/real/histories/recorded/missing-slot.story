about scenarios/incidents/missing-slot.lua: E marks a slot of B as unclaimed, replaces B, and gives the slot up when B returns; its
about restart restores the slot and the key. DELSLOTS and ADDSLOTS stand for the heartbeats that arrive out of order.
about Then B loses the slot in the same way. A restart of the replica prevents that, and so does DELSLOTS on it
story 9009
nodes 3 3
conf appendonly yes
begin
  took 2154 +15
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
B SET {c}s 1 ; B WAIT 1 500
  = +OK
  = :1
  took 154 +12
  B has {c}s=$1
  E has as B
B CLUSTER DELSLOTS 7365 ; pause 1500 ; B CLUSTER ADDSLOTS 7365
  = +OK
  = +OK
  took 1659 +12
B kill
  took 2459 +7
  A sees A primary 1 0-5460, B primary 2 fail, C primary 3 10922-16383, D follows A, E primary 4 5461-10921, F follows C
  B sees
  A is ok size=3 epoch=4 master replicas=1 history=1
  B is down
  C is ok size=3 epoch=4 master replicas=1 history=2
  D is ok size=3 epoch=4 slave history=1
  E is ok size=3 epoch=4 master history=3 before=4
  F is ok size=3 epoch=4 slave history=2
  B has
  E has {c}s=$1
B start
  took 722 +11
  A sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  B sees as A
  E sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-7364 7366-10921, F follows C
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 slave history=2
  C is ok size=3 epoch=3 master replicas=1 history=3
  D is ok size=3 epoch=3 slave history=1
  E is fail ok=16383 size=3 epoch=3 master replicas=1 history=2 before=4
  F is ok size=3 epoch=3 slave history=3
  E has
E GET {c}s ; A CLUSTER ADDSLOTS 7365
  = -CLUSTERDOWN Hash slot not served
  = -ERR Slot 7365 is already busy
  took 152 +10
E kill ; E start
  took 2204 +11
  E sees as A
  E is ok size=3 epoch=3 master replicas=1 history=2
  B has {c}s=$1
  E has as B
E GET {c}s
  = $1
  took 154 +7
E kill
  took 2641 +5
  A sees A primary 1 0-5460, B primary 4 5461-10921, C primary 2 10922-16383, D follows A, E primary 3 fail, F follows C
  E sees
  A is ok size=3 epoch=4 master replicas=1 history=1
  B is ok size=3 epoch=4 master history=2 before=3
  C is ok size=3 epoch=4 master replicas=1 history=4
  D is ok size=3 epoch=4 slave history=1
  E is down
  F is ok size=3 epoch=4 slave history=4
  E has
E start
  took 960 +6
  A sees A primary 1 0-5460, B primary 3 5461-10921, C primary 2 10922-16383, D follows A, E follows B, F follows C
  B sees A primary 1 0-5460, B primary 3 5461-7364 7366-10921, C primary 2 10922-16383, D follows A, E follows B, F follows C
  E sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is fail ok=16383 size=3 epoch=3 master replicas=1 history=2 before=3
  C is ok size=3 epoch=3 master replicas=1 history=4
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 slave history=2
  F is ok size=3 epoch=3 slave history=4
  B has
B kill ; B start
  took 2222 +17
  B sees as A
  B is ok size=3 epoch=3 master replicas=1 history=2
  C is ok size=3 epoch=3 master replicas=1 history=3
  F is ok size=3 epoch=3 slave history=3
  B has {c}s=$1
  E has as B
E kill ; E start
  took 234 +17
B kill
  took 2712 +17
  A sees A primary 1 0-5460, B primary 3 fail, C primary 2 10922-16383, D follows A, E primary 4 5461-10921, F follows C
  B sees
  A is ok size=3 epoch=4 master replicas=1 history=1
  B is down
  C is ok size=3 epoch=4 master replicas=1 history=2
  D is ok size=3 epoch=4 slave history=1
  E is ok size=3 epoch=4 master history=3 before=4
  F is ok size=3 epoch=4 slave history=2
  B has
  E has {c}s=$1
B start
  took 308 +23
  A sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  B sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 slave history=2
  C is ok size=3 epoch=3 master replicas=1 history=3
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 master replicas=1 history=2 before=4
  F is ok size=3 epoch=3 slave history=3
  B has {c}s=$1
  E has as B
E GET {c}s
  = $1
  took 161 +16
E CLUSTER DELSLOTS 7365 ; pause 1500 ; E CLUSTER ADDSLOTS 7365 ; B CLUSTER DELSLOTS 7365 ; pause 1500
  = +OK
  = +OK
  = +OK
  took 3167 +21
E kill
  took 2722 +17
  A sees A primary 1 0-5460, B primary 4 5461-10921, C primary 2 10922-16383, D follows A, E primary 3 fail, F follows C
  E sees
  A is ok size=3 epoch=4 master replicas=1 history=1
  B is ok size=3 epoch=4 master history=2 before=3
  C is ok size=3 epoch=4 master replicas=1 history=4
  D is ok size=3 epoch=4 slave history=1
  E is down
  F is ok size=3 epoch=4 slave history=4
  E has
E start
  took 308 +19
  A sees A primary 1 0-5460, B primary 3 5461-10921, C primary 2 10922-16383, D follows A, E follows B, F follows C
  E sees as A
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 master replicas=1 history=2 before=3
  C is ok size=3 epoch=3 master replicas=1 history=4
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 slave history=2
  F is ok size=3 epoch=3 slave history=4
  E has as B
B GET {c}s
  = $1
  took 154 +16
