about scenarios/incidents/new-addresses.lua: all processes start again at new addresses, and MEET brings them together
story 9001
nodes 3 3
conf appendonly yes
begin
  took 2052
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
A SET {f}s 1 ; B SET {c}s 2 ; C SET {a}s 3
  = +OK
  = +OK
  = +OK
  took 192
  A has {f}s=$1
  B has {c}s=$2
  C has {a}s=$3
  D has as A
  E has as B
  F has as C
A kill ; B kill ; C kill ; D kill ; E kill ; F kill ; A start elsewhere ; B start elsewhere ; C start elsewhere ; D start elsewhere ; E start elsewhere ; F start elsewhere
  took 2351
  A sees A at ? primary 1 0-5460, B at ? primary 2 fail? 5461-10921, C at ? primary 3 fail? 10922-16383, D at ? follows A fail?, E at ? follows B fail?, F at ? follows C fail?
  B sees A at ? primary 1 fail? 0-5460, B at ? primary 2 5461-10921, C at ? primary 3 fail? 10922-16383, D at ? follows A fail?, E at ? follows B fail?, F at ? follows C fail?
  C sees A at ? primary 1 fail? 0-5460, B at ? primary 2 fail? 5461-10921, C at ? primary 3 10922-16383, D at ? follows A fail?, E at ? follows B fail?, F at ? follows C fail?
  D sees A at ? primary 1 fail? 0-5460, B at ? primary 2 fail? 5461-10921, C at ? primary 3 fail? 10922-16383, D at ? follows A, E at ? follows B fail?, F at ? follows C fail?
  E sees A at ? primary 1 fail? 0-5460, B at ? primary 2 fail? 5461-10921, C at ? primary 3 fail? 10922-16383, D at ? follows A fail?, E at ? follows B, F at ? follows C fail?
  F sees A at ? primary 1 fail? 0-5460, B at ? primary 2 fail? 5461-10921, C at ? primary 3 fail? 10922-16383, D at ? follows A fail?, E at ? follows B fail?, F at ? follows C
  A is fail ok=5461 pfail=10923 size=3 epoch=3 master history=1
  B is fail ok=5461 pfail=10923 size=3 epoch=3 master history=2
  C is fail ok=5462 pfail=10922 size=3 epoch=3 master history=3
  D is fail ok=0 pfail=16384 size=3 epoch=3 slave link=down history=4
  E is fail ok=0 pfail=16384 size=3 epoch=3 slave link=down history=5
  F is fail ok=0 pfail=16384 size=3 epoch=3 slave link=down history=6
  A has {f}s=-CLUSTERDOWN The cluster is down
  B has {c}s=-CLUSTERDOWN The cluster is down
  C has {a}s=-CLUSTERDOWN The cluster is down
pause 30000
  took 30183
A GET {f}s ; B GET {c}s
  = -CLUSTERDOWN The cluster is down
  = -CLUSTERDOWN The cluster is down
  took 150
A CLUSTER MEET @ipB @portB @busB ; A CLUSTER MEET @ipC @portC @busC ; A CLUSTER MEET @ipD @portD @busD ; A CLUSTER MEET @ipE @portE @busE ; A CLUSTER MEET @ipF @portF @busF
  = +OK
  = +OK
  = +OK
  = +OK
  = +OK
  took 10754
  A sees A at ? primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  B sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  C sees as B
  D sees as B
  E sees as B
  F sees as B
  A is ok size=3 epoch=3 master replicas=1 history=1
  B is ok size=3 epoch=3 slave history=2 before=3
  C is ok size=3 epoch=3 master history=4
  D is ok size=3 epoch=3 slave history=1
  E is ok size=3 epoch=3 master replicas=1 history=2 before=3
  F is ok size=3 epoch=3 slave link=down history=5
  A has {f}s=$1
  B has {c}s=$2
  C has {a}s=$3
B CLUSTER MEET @ipA @portA @busA
  = +OK
  took 354
  A sees A primary 1 0-5460, B follows E, C primary 2 10922-16383, D follows A, E primary 3 5461-10921, F follows C
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
pause 70000
  took 70243
A GET {f}s ; B GET {c}s ; C GET {a}s
  = $1
  = -MOVED 7365 @atE
  = $3
  took 150
D CLUSTER REPLICATE @idA ; E CLUSTER REPLICATE @idB ; F CLUSTER REPLICATE @idC
  = +OK
  = -ERR I can only replicate a master, not a replica.
  = +OK
  took 165
  C is ok size=3 epoch=3 master replicas=1 history=4
  F is ok size=3 epoch=3 slave history=4
A SET {f}s 4 ; B SET {c}s 5 ; C SET {a}s 6
  = +OK
  = -MOVED 7365 @atE
  = +OK
  took 156
  A has {f}s=$4
  C has {a}s=$6
