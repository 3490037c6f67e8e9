-- Scenarios and their tests run in a sandbox with its own globals, and some tests misuse them on purpose.
std = "lua54"
global = false
unused = false
max_line_length = false

-- The modules of the scenario API see only what lua/host/api.c gives them.
stds.api = {
  read_globals = {
    "assert", "error", "getmetatable", "ipairs", "next", "pairs", "pcall", "rawget", "rawset", "require", "select", "setmetatable",
    "tonumber", "tostring", "type", "math", "string", "table", "utf8",
  },
}
files["lua/api"] = { std = "api", global = true, unused = true, max_line_length = 180 }
-- Its comments become the tables of the manual, whose rows cannot be wrapped.
files["lua/api/slotscope.d.lua"] = { global = false, unused = false, self = false, max_comment_line_length = false }
