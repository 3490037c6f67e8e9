-- What lesson 8 says.
local calls, replies, syncs, cuts = all "call_sent", all "call_replied", all "repl_synced", all "net_rule_added"

-- Replies since then that are errors.
local function errors_since(time)
  local count = 0
  for _, e in ipairs(replies) do
    if e.time >= time and e.reply:find "^%-" then count = count + 1 end
  end
  return count
end

claim("*%s* owns the key `hello`. *%s* is its replica and has a copy of all its keys", function(owner, replica)
  return owner == the_cluster:owner(866) and replica:primary() == owner and replica:offset() == owner:offset()
end)
claim("*%s* answers MOVED: ask *%s*, the owner of the slot.", function(node, owner)
  return node == replies[#replies].node and replies[#replies].reply:find("MOVED 866 " .. owner.ip .. ":", 1, true)
end)
claim("and *%s* said OK after %*. It did not wait for *%s*.", function(owner, replica)
  return owner == the_cluster:owner(866) and replica:primary() == owner
end)
claim("The client read from *%s* at once, and still got \"%s\"", function(node, value)
  return node == replies[#replies].node and replies[#replies].reply:find(value, 1, true)
end)
claim("*%s* has sent %s bytes of writes. This number is its *offset*. The offset of *%s* is only %s: the rest is on its way.",
  function(owner, sent, replica, received)
    return sent == owner:offset() and received == replica:offset() and sent > received and replica:primary() == owner
  end)
claim("`WAIT` answered 1 after %s: one replica has the write.", function(time)
  for i = #calls, 1, -1 do
    if calls[i].command:find "^WAIT" then
      for _, e in ipairs(replies) do
        if e.call == calls[i].call then return e.reply:find "1" and about(time, e.time - calls[i].time) end
      end
    end
  end
end)
claim("*%s* has said OK, and now it is dead.", function(node) return node:status() == "dead" and replies[#replies].reply:find "OK" end)
claim("The path has been cut for %s. *%s* said OK to %s writes, and *%s* has none of them. It still answers, with the old value.",
  function(time, owner, count, replica)
    local writes = 0
    for _, e in ipairs(calls) do
      if e.time >= cuts[#cuts].time and e.node == owner and not e.command:find "^WAIT" then writes = writes + 1 end
    end
    return about(time, now() - cuts[#cuts].time) and count == writes and errors_since(cuts[#cuts].time) == 0
      and replica:primary() == owner and replica:offset() < owner:offset() and replies[#replies].reply:find "four"
  end)
claim("*%s* had all writes: *%s* had kept them, so it sent only what was missing.", function(replica, owner)
  return replica:primary() == owner and replica:offset() == owner:offset() and not syncs[#syncs].full or syncs[#syncs].time < cuts[1].time
    and replica:primary() == owner
end)
claim("*%s* is the new primary, and \"last\" is lost. The OK had meant only that *%s* had the value.", function(heir, old)
  return heir == the_cluster:owner(866) and old:status() == "dead" and not replies[#replies].reply:find "last"
end)

answer("which has a copy. What does it get?", function() return replies[#replies].reply:find "MOVED" and "the address of n1" end)
answer("Then it reads from *n5*. What does it get?", function() return replies[#replies].reply:find "one" and "\"one\"" end)
answer("Which commands fail now?", function() return errors_since(cuts[#cuts].time) == 0 and "neither of them" end)
answer("What will clients read later?", function() return not replies[#replies].reply:find "last" and "the value before it" end)
