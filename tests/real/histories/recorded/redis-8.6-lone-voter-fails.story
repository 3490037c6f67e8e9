about a primary without slots marks the only voter FAIL
story 2606
nodes 3 1
profile redis-8.6.2
begin
  took 2155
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
C RPUSH {a}l 88 72 0 ; A RPUSH {b}l 17 61 25 ; B SET {c}n 4 ; C SET {d}s 75 ; C HSET {e}h a 86 b 78 ; A RPUSH {f}l 65 30 27
  = :3
  = :3
  = +OK
  = +OK
  = :2
  = :3
  took 159
  A has {b}l=*3 $17 $61 $25; {f}l=*3 $65 $30 $27
  B has {c}n=$4
  C has {a}l=*3 $88 $72 $0; {d}s=$75; {e}h=*4 sorted $a $86 $b $78
  D has as A
C CLUSTER ADDSLOTS 11298
  = -ERR Slot 11298 is already busy
  took 152
C kill ; pause 2600 ; C start
  took 5028
  C has
B kill ; B start empty ; pause 300 ; B CLUSTER MEET @ipA @portA @busA
  = +OK
  took 2789
  A sees A primary 1 0-5460, B primary 0, C primary 3 10922-16383, D follows A, oldB at ? primary 2 noaddr unlinked 5461-10921
  B sees A primary 1 0-5460, B primary 0, C primary 3 10922-16383, D follows A
  B is fail ok=10923 size=2 epoch=3 master history=2
  B has
B CONFIG SET appendonly yes
  = +OK
  took 169
C CLUSTER SET-CONFIG-EPOCH 19
  = -ERR The user can assign a config epoch only when the node does not know any other node.
  took 167
A CLUSTER FORGET @idC ; B CLUSTER FORGET @idC ; C CLUSTER FORGET @idC ; D CLUSTER FORGET @idC
  = +OK
  = +OK
  = -ERR I tried hard but I can't forget myself...
  = +OK
  took 262
  A sees A primary 1 0-5460, B primary 0, D follows A, oldB at ? primary 2 noaddr unlinked 5461-10921
  B sees A primary 1 0-5460, B primary 0, D follows A
  C sees A primary 1 0-5460, B primary 0, C primary 3 10922-16383, D follows A, oldB at ? primary 2 noaddr unlinked 5461-10921
  A is fail ok=10922 size=2 epoch=3 master replicas=1 history=1
  B is fail ok=5461 size=1 epoch=3 master history=2
  D is fail ok=10922 size=2 epoch=3 slave history=1
  A has {b}l=-CLUSTERDOWN The cluster is down; {f}l=-CLUSTERDOWN The cluster is down
A SHUTDOWN SAVE
  = no answer
  took 10834
  A sees
  B sees A primary 1 fail 0-5460, B primary 0, D follows A
  C sees A primary 1 fail 0-5460, B primary 0, C primary 3 10922-16383, D follows A, oldB at ? primary 2 noaddr unlinked 5461-10921
  D sees A primary 1 fail 0-5460, B primary 0, D follows A, oldB at ? primary 2 noaddr unlinked 5461-10921
  A is down
  B is fail ok=0 fail=5461 size=1 epoch=4 master history=1
  C is fail ok=10923 fail=5461 size=3 epoch=4 master history=2
  D is fail ok=5461 fail=5461 size=2 epoch=4 slave link=down history=3
  A has
  D has {b}l=-CLUSTERDOWN The cluster is down; {f}l=-CLUSTERDOWN The cluster is down
