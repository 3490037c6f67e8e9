-- What lesson 1 says.
local deaths, failures, states = all "process_exited", all "failed", all "self_state"
local peaks = {} -- a name -> the most writes that this crowd had acknowledged in 100 ms, as writes a second
local function look()
  for _, name in ipairs { "load10", "load50", "load400" } do
    local there, crowd = pcall(find, name)
    if there then
      local before = peaks[name] or { acked = 0, rate = 0 }
      peaks[name] = { acked = crowd.acked, rate = math.max(before.rate, (crowd.acked - before.acked) * 10) }
    end
  end
end
every("100ms", look)

-- Is "57,000" what this crowd got done when it was at its best?
local function is_peak(text, name)
  local count = tonumber((tostring(text):gsub(",", "")))
  return count ~= nil and count > peaks[name].rate * 0.97 and count < peaks[name].rate * 1.03
end
local one -- what one server executed
local function keys_of(name) return find(name):call "DBSIZE" end

claim("10 clients write without a pause. *%s* executes %s writes a second.", function(node, count)
  return node == find "n1" and is_peak(count, "load10")
end)
claim("50 clients write. *n1* executes %s writes a second, and has no time left.", function(count) return is_peak(count, "load50") end)
claim("400 clients write, but *n1* executes no more. Each write now takes %s ms. With 50 clients it took %s ms.", function(long, short)
  one = peaks.load400.rate
  return math.abs(long - 400 / one * 1000) < 0.6 and math.abs(short - 50 / one * 1000) < 0.6 -- Little's law
end)
claim("We write all keys again. *n1* stores %s of them, *n2* %s and *n3* %s.", function(first, second, third)
  return first == keys_of "n1" and second == keys_of "n2" and third == keys_of "n3" and first + second + third == 10000
end)
claim("Three servers execute %s writes a second. One executed %s.", function(three, single)
  return is_peak(three, "load400") and is_peak(single, "load50")
end)
claim("*%s* dies. It stored %s keys. *%s* and *%s* still execute writes.", function(dead, keys, a, b)
  return dead == deaths[1].node and keys == 10000 - keys_of "n2" - keys_of "n3" and a ~= b and a:state() == "ok" and b:state() == "ok"
end)
claim("%s after the death of *%s*, *n2* and *n3* began to refuse all writes.", function(time, dead)
  return dead == failures[1].peer and about(time, states[#states].time - deaths[1].time) and states[#states].state == "fail"
end)
claim("But the keys of *%s* were only in memory: %s of %s are left.", function(node, left, all)
  return node == deaths[1].node and keys_of(node.name) == 0 and left == keys_of "n2" + keys_of "n3" and all == 10000
end)
claim("Six servers execute %s writes a second, as many as three servers.", function(count) return is_peak(count, "load400") end)
claim("*%s*, its replica, took over. After %s the cluster served again, with all %s keys.", function(heir, time, keys)
  return heir == find "n4" and heir:role() == "primary" and about(time, states[#states].time - deaths[2].time)
    and keys == keys_of "n2" + keys_of "n3" + keys_of "n4"
end)

answer("How many writes will the three servers execute together?", function() return peaks.load400.rate > 2.8 * one and "three times" end)
answer("a client writes a key that *n2* owns. What will *n2* answer?", function()
  return select(2, find "n2":call("SET", "user:1", "x")):find "^CLUSTERDOWN" and "an error"
end)
