-- Network properties: latency, jitter, bandwidth and packet loss.
local core = require "core"
local check, duration, errors = require "base.check", require "base.duration", require "base.errors"
local registry = require "hosts.registry"
local fail = errors.fail

local links = {}

local link_options = { latency = "any", jitter = "any", bandwidth = "any", loss = "any" }
links.longest_delay = 0 -- the largest latency plus jitter that was configured

---Validates and converts the options of a link. The arguments `latency` and `jitter` are the defaults.
---@param link table
---@param what string
---@param latency integer
---@param jitter integer
---@return integer latency
---@return integer jitter
---@return integer bandwidth
---@return integer loss
function links.properties(link, what, latency, jitter)
  check.options(link, link_options, what)
  latency = link.latency and duration.to_ns(link.latency, what .. ": latency") or latency
  jitter = link.jitter and duration.to_ns(link.jitter, what .. ": jitter") or jitter
  if latency + jitter > links.longest_delay then links.longest_delay = latency + jitter end
  return latency, jitter,
    link.bandwidth and check.rate(link.bandwidth, what .. ": bandwidth") or 0,
    link.loss and check.fraction(link.loss, what .. ": loss") or 0
end

---Applies the options `link` and `zone_link` of a cluster.
---@param options table
function links.configure(options)
  if options.link then core.net_profile(links.properties(options.link, "link", 50000, 50000)) end
  if not options.zone_link then return end
  if #registry.zone_names < 2 then fail("cluster: zone_link requires at least two zones, as in zones = 3") end
  local latency, jitter, rate, loss = links.properties(options.zone_link, "zone_link", 500000, 100000)
  for i = 1, #registry.zone_names do
    for j = i + 1, #registry.zone_names do core.zone_profile(registry.zone_names[i], registry.zone_names[j], latency, jitter, rate, loss) end
  end
end

return links
