-- Estimates the data that a command creates from a count or an offset, because a short line could fill the memory of a browser tab.
local limits = require "terminal.limits"

local sizes = {}
local KEY_BYTES = 100 -- the estimated memory of one key, without its name and its value

-- Parses a count as a float, so that no product overflows. Any other word gives 0, because the server rejects it.
local function number(word) return word and word:find "^%d+$" and math.min(tonumber(word), 2.0 ^ 64) + 0.0 or 0 end

local estimates = {}

function estimates.setrange(words) return number(words[3]) end

function estimates.setbit(words) return number(words[3]) / 8 end

function estimates.debug(words)
  return #words > 2 and words[2]:lower() == "populate" and number(words[3]) * (KEY_BYTES + #(words[4] or "") + number(words[5])) or 0
end

function estimates.bitfield(words)
  local bits = 0
  for i = 3, #words - 2 do
    local action, index = words[i]:lower(), words[i + 2]:match "^#(.*)"
    if action == "set" or action == "incrby" then
      bits = math.max(bits, index and number(index) * number(words[i + 1]:sub(2)) or number(words[i + 2]))
    end
  end
  return bits / 8
end

---Returns a message that refuses the command if it would create too much data, otherwise nil.
---@param words string[]
---@param count integer how often it would be sent
---@return string?
function sizes.problem(words, count)
  local estimate = estimates[words[1]:lower()]
  if not estimate or estimate(words) * count <= limits.created_bytes then return nil end
  return ("%s was not sent: in this terminal, a line creates at most %d MiB of data; use a smaller count, size or offset."):format(
    words[1]:upper(), limits.created_bytes >> 20)
end

return sizes
