-- expect: :2: cluster: unknown option "primarys"; did you mean "primaries"?
local c = cluster { primarys = 3 }
