about CLIENT PAUSE at a replica holds the stream of its primary
story 1
nodes 1 1
begin
  took 2151
  A sees A primary 1 0-16383, B follows A
  B sees as A
  A is ok size=1 epoch=1 master replicas=1 history=1
  B is ok size=1 epoch=1 slave history=1
  A has
  B has
A SET {b}s 1
  = +OK
  took 153
  A has {b}s=$1
  B has as A
B CLIENT PAUSE 1000 WRITE ; A SET {b}s 2 ; A WAIT 1 300 ; B DBSIZE
  = +OK
  = +OK
  = :0
  = :1
  took 9159
  A has {b}s=$2
