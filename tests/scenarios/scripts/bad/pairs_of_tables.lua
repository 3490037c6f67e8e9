-- expect: :2: pairs cannot order keys of type table; use numbers, strings or nodes as keys
for k in pairs { [{}] = 1, [{}] = 2 } do end
