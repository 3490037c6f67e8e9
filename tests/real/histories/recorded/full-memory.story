about scenarios/incidents/full-memory.lua: a primary at its maxmemory reads and deletes, and writes nothing; a slot cannot move to it
story 9002
nodes 3 3
conf maxmemory 8mb
begin
  took 2056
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
A SET {f}s 1 ; B SET {c}s 2
  = +OK
  = +OK
  took 152
  A has {f}s=$1
  B has {c}s=$2
  D has as A
  E has as B
A SETRANGE {f}x 9000000 1
  = :9000001
  took 170
  A has {f}s=$1; {f}x=+string
A SET {f}s 2 ; A GET {f}s ; B SET {c}s 3
  = -OOM command not allowed when used memory > 'maxmemory'.
  = $1
  = +OK
  took 151
  B has {c}s=$3
A CLUSTER SETSLOT 7365 IMPORTING @idB ; B CLUSTER SETSLOT 7365 MIGRATING @idA ; B MIGRATE @ipA @portA {c}s 0 2000
  = +OK
  = +OK
  = -ERR Target instance replied with error: OOM command not allowed when used memory > 'maxmemory'.
  took 151
  A sees A primary 1 0-5460 [7365-<-B], B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
  B sees A primary 1 0-5460, B primary 2 5461-10921 [7365->-A], C primary 3 10922-16383, D follows A, E follows B, F follows C
  C sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
  D sees as C
  E sees as C
  F sees as C
A CLUSTER SETSLOT 7365 STABLE ; B CLUSTER SETSLOT 7365 STABLE
  = +OK
  = +OK
  took 153
  A sees A primary 1 0-5460, B primary 2 5461-10921, C primary 3 10922-16383, D follows A, E follows B, F follows C
  B sees as A
  C sees as A
  D sees as A
  E sees as A
  F sees as A
A CONFIG SET maxmemory 32mb ; D CONFIG SET maxmemory 32mb ; A SET {f}s 4
  = +OK
  = +OK
  = +OK
  took 151
  A has {f}s=$4; {f}x=+string
A DEL {f}x ; A CONFIG SET maxmemory 8mb ; D CONFIG SET maxmemory 8mb ; A SET {f}s 5
  = :1
  = +OK
  = +OK
  = +OK
  took 155
  A has {f}s=$5
