-- invariant("name", function() ... end): what must hold all the time. invariant "one vote": a rule of the protocol.
;(function() -- names of its own: Lua allows 200 in the whole prelude

local LOOK = S // 10 -- so often they are looked at when nothing happens, ...
local MOST = 1000 -- ... and at most so often in a second without a pause
local PAUSE = 1000000

local rules, meanings = core.protocol()
local numbers = {}
for i, name in ipairs(rules) do numbers[name] = i end

local standing, is_watched, is_told = {}, false, false

-- What must be done when the script is over: the answers of its questions, and these.
local at_end, last_words = core.at_end, {}
function core.at_end(fn)
  for _, each in ipairs(last_words) do
    if each == fn then return end
  end
  last_words[#last_words + 1] = fn
  at_end(function()
    local words = last_words
    last_words = {}
    for _, each in ipairs(words) do each() end
  end)
end

-- Told once, with what happened last to the nodes concerned.
local function tell(self, why, from, to, earlier)
  self.over = true
  core.note("expect", 0, piece_of(format("invariant \"%s\": %s", self.name, why), TEXT_MAX))
  local evidence = to > 0 and core.evidence(from, to, earlier) or ""
  if evidence ~= "" then core.note("say", 0, piece_of("What happened last to the nodes concerned:\n" .. evidence, TEXT_MAX)) end
end

local function look_at_rules(self)
  for _, number in ipairs(self.rules) do
    local why, seq, earlier = core.broken(number)
    if why then return tell(self, why, seq, seq, earlier) end
  end
end

local function look_at(self, last)
  if self.rules then return look_at_rules(self) end
  local holds, why = self.holds()
  if holds then self.held = last return end
  if self.over then return end -- it was stopped while it waited
  tell(self, type(why) == "string" and why or "it does not hold", math.min(self.held + 1, last), last, 0)
end

local function look_at_all(last)
  for _, each in ipairs { unpack(standing) } do
    if not each.over then look_at(each, last) end
  end
  for i = #standing, 1, -1 do
    if standing[i].over then table.remove(standing, i) end
  end
end

local function watch()
  local seen, second, looks, due = 0, 0, 0, 0
  while #standing > 0 do
    local last, is_notable = core.news(seen)
    if is_notable or core.now() >= due then
      look_at_all(last)
      due = core.now() + LOOK
      if core.now() // S ~= second then second, looks = core.now() // S, 0 end
      looks = looks + 1
      if looks > MOST then core.sleep(PAUSE) end
    end
    seen = last
    core.pause(math.max(1, due - core.now()))
  end
  is_watched = false
end

-- What held until the end is told, too.
local function tell_held()
  look_at_all((core.news(0)))
  for _, each in ipairs(standing) do
    core.note("expect", 1, format("invariant \"%s\"%s", each.name, each.rules and #each.rules == 1 and ": " .. meanings[each.rules[1]] or ""))
  end
  standing = {}
end

function invariant(name, holds, ...)
  if type(name) ~= "string" or name == "" then fail("invariant wants a name, as in invariant(\"n1 lives\", function() return c.n1:status() == \"running\" end), not %s", shown(name)) end
  if #name > 200 then fail("invariant: the name has %d letters; 200 are allowed", #name) end
  local self = { name = name:gsub("[\n\"]", " "), holds = holds, held = 0, over = false }
  if holds == nil then
    self.rules = name == "protocol" and {} or { numbers[name] }
    for i = 1, name == "protocol" and #rules or 0 do self.rules[i] = i end
    if #self.rules == 0 then
      fail("there is no rule of the protocol called %s (an invariant of your own needs a function, too)%s", shown(name), hint(name, rules))
    end
    core.broken(self.rules[1]) -- tells whether this run records enough
  else
    check_function(holds, "invariant", "invariant(\"n1 lives\", function() return c.n1:status() == \"running\" end)")
    if not core.returns(holds) then fail("invariant: its function returns nothing; write return, as in function() return c.n1:status() == \"running\" end") end
  end
  standing[#standing + 1] = self
  if not is_told then core.at_end(tell_held) end
  is_told = true
  if not is_watched then core.spawn(true, watch) end
  is_watched = true
  return new_task(function() self.over = true end)
end
end)()
