-- The inexact functions give the same bits everywhere, in a scenario and in EVAL. tests/e2e/packaging/compilers.sh and the web test compare the trace.
local c = cluster { formed = true }

-- Correctly rounded values. glibc's pow gives another one for 10^23, so that line shows whose pow Lua calls.
local ten, exponent = 10, 23
expect(10 ^ 23 == 1e23 and ten ^ exponent == 1e23 and math.pow(10, 23) == 1e23, "^, also when the compiler folds it")
expect(10 ^ -5 == 1e-5 and 2 ^ 53 == 9007199254740992 and (-2) ^ 3 == -8 and 2 ^ -1074 == 5e-324 and 2 ^ 1024 == math.huge, "powers")
expect(math.exp(1) == 2.718281828459045 and math.log(1000, 10) == 3 and math.log(8, 2) == 3 and math.log(0) == -math.huge, "exp and log")
expect(math.sin(1e22) == -0.8522008497671888 and math.sin(math.pi) == 1.2246467991473532e-16 and math.cos(0) == 1, "sin and cos")
expect(4 * math.atan(1) == math.pi and math.acos(-1) == math.pi and math.atan(0, -1) == math.pi, "their inverses")
expect(tostring(0 / 0) == "-nan" and tostring(-(0 / 0)) == "-nan" and ("%g"):format(math.asin(2)) == "-nan", "NaN")

local SCRIPT = [[
local x = tonumber(ARGV[2])
local value = ARGV[1] == "^" and x ^ (x * 7.3) or ARGV[1] == "fmod" and math.fmod(1e9, x) or math[ARGV[1] ](x)
redis.call("RPUSH", KEYS[1], value)
return string.format("%.17g", value)]]
for _, name in ipairs { "exp", "log", "log10", "sin", "cos", "tan", "asin", "acos", "atan", "sinh", "cosh", "tanh", "^", "fmod" } do
  local same = true
  for i = 1, 40 do
    local x = i / 41
    local value = name == "^" and x ^ (x * 7.3) or name == "fmod" and math.fmod(1e9, x) or math[name](x)
    same = same and c:call("EVAL", SCRIPT, 1, name, name, ("%.17g"):format(x)) == ("%.17g"):format(value)
  end
  expect(same, "%s in EVAL", name)
  report(name, table.concat(c:call("LRANGE", name, 0, -1), " "))
end
report("float", c:call("INCRBYFLOAT", "sum", math.exp(-0.6)))
c:call("GEOADD", "places", 13.361389, 38.115556, "a", 15.087269, 37.502669, "b")
report("distance", c:call("GEODIST", "places", "a", "b"))
