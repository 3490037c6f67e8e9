-- expect: :2: cluster does not know "masters"; write primaries = 3
cluster { masters = 3 }
