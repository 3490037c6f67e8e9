-- What lesson 7 says.
local redirects = all "redirected"
local ended = all "request_ended"

-- How many MOVED a machine got in its last hundred GETs and what followed them.
local function moved_of(name)
  local count, gets = 0, 0
  for i = #ended, 1, -1 do
    local e = ended[i]
    if e.node == find(name) then
      if e.reply:find "^%-MOVED" then count = count + 1 else gets = gets + 1 end
      if gets > 100 then return e.reply:find "^%-MOVED" and count - 1 or count end
    end
  end
  return count
end
local function redirected(name)
  local count = 0
  for _, e in ipairs(redirects) do
    if e.node == find(name) then count = count + 1 end
  end
  return count
end

claim("The key `hello` is on *%s*. A client sends `GET hello` to *%s*.", function(owner, asked)
  return owner == the_cluster:owner(866) and asked == find "n2"
end)
claim("It got %s MOVED in each round.", function(count) return count == moved_of "one" end)
claim("In the first round it got %s MOVED, too.", function(count) return count == moved_of "two" end)
claim("*%s* is the primary now. The maps of both clients are old.", function(heir) return heir:role() == "primary" and heir ~= find "n1" and heir:slots() > 0 end)
claim("In 30 seconds *whole* got %s MOVED, and *single* got %s.", function(whole, single)
  return whole == redirected "whole" and single <= redirected "single" and single > redirected "single" - 3
end)

answer("What does *n2* do?", function() return ended[#ended].reply:find "MOVED" and "it names the owner" end)
answer("How many MOVED does client *two* get in the second round?", function() return moved_of "two" == 0 and "none" end)
answer("How often will the client *whole* be redirected?", function() return redirected "whole" * 10 < redirected "single" and "a few times" end)
