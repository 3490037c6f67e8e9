-- What a message adds to a name that is not known: the nearest valid name, or else the valid names.
do
local LIST_MAX = 400 -- bytes; a message has 512
local NEAREST_COUNT = 8

---How many pairs of letters of `name` are in `word`, relative to its length.
---@param word string
---@param name string
---@return number
local function similarity(word, name)
  local common = 0
  for i = 1, #name - 1 do
    if word:find(name:sub(i, i + 1), 1, true) then common = common + 1 end
  end
  return common / (#name + #word)
end

---@param word any
---@param names string[]
---@return string
hint = function(word, names)
  local near = type(word) == "string" and core.nearest(word, names)
  if near then return format("; did you mean \"%s\"?", near) end
  local scores, plain = {}, type(word) == "string" and word:sub(1, 40):lower() or ""
  for _, name in ipairs(names) do scores[name] = similarity(plain, name) end
  local valid = names_of(scores)
  if #valid == 0 then return "" end
  if #concat(valid, ", ") <= LIST_MAX then return (#valid == 1 and "; the only valid name is " or "; valid names: ") .. concat(valid, ", ") end
  sort(valid, function(a, b) return scores[a] > scores[b] end)
  return format("; the nearest of %d valid names: %s", #valid, concat(valid, ", ", 1, math.min(#valid, NEAREST_COUNT)))
end
end
