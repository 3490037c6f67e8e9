-- spread_zones on layouts drawn at random: afterwards any single zone may fail, or it says why no layout can do that.
local names = { "a", "b", "c", "d" }

local function survives(c, zone)
  local left, all = 0, 0
  for _, primary in ipairs(c:primaries()) do
    all = all + 1
    if primary.zone ~= zone then left = left + 1 end
    local elsewhere = primary.zone ~= zone
    for _, replica in ipairs(c:replicas_of(primary)) do elsewhere = elsewhere or replica.zone ~= zone end
    if not elsewhere then return false end
  end
  return left > all // 2
end

local done, refused, steps = 0, 0, 0
for turn = 1, 14 do
  local primaries, replicas, count = math.random(3, 7), math.random(1, 2), math.random(2, 4)
  local zones = {}
  for i = 1, primaries * (replicas + 1) do zones[i] = names[i <= count and i or math.random(count)] end
  local c = cluster { name = "c" .. turn .. "_", primaries = primaries, replicas = replicas, zones = zones, node_timeout = "2s", formed = true,
                      repl_diskless_sync_delay = 0 }
  local result, why = c:spread_zones()
  if result then
    done, steps = done + 1, steps + result.promoted + result.moved
    for i = 1, count do expect(survives(c, names[i]), "cluster %d: zone %s may fail", turn, names[i]) end
    expect(c:spread_zones().promoted == 0, "nothing is left to do")
  else
    refused = refused + 1
    say("%d: %s", turn, why)
    expect(why:find "not a majority" or why:find "No reassignment", "cluster %d: %s", turn, why)
  end
  for _, each in ipairs(c.nodes) do each:power_off() end
end
expect(done >= 3 and refused >= 1 and steps >= 1, "%d layouts were mended in %d steps, %d cannot be", done, steps, refused)
