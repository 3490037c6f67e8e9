-- expect: :2: cluster: unknown option "masters"; write primaries = 3
cluster { masters = 3 }
