-- cluster:explain(): the diagnosis of the present state (docs/howto/explain.md).
local core = require "core"
local check, duration, object, tables = require "base.check", require "base.duration", require "base.object", require "base.tables"
local registry = require "hosts.registry"

local function host(number) return registry.by_host[number] end
local function span(ns) return ns and duration.from_ns(ns) end

---@param self Cluster
---@param options ExplainOptions?
---@return Diagnosis
function registry.Cluster.methods.explain(self, options)
  local scope = registry.scope(self, "explain")
  if options == nil then options = {} end
  check.table(options, "explain", "c:explain { repairs = false }")
  check.options(options, { repairs = "boolean" }, "explain")
  local diagnosis, text = core.explain(scope, options.repairs ~= false)
  diagnosis.time, diagnosis.recovers_in = span(diagnosis.time), span(diagnosis.recovers_in)
  for _, cause in ipairs(diagnosis.causes) do
    cause.nodes = tables.map(cause.nodes, host)
    object.strict(cause, "a cause", { reason_id = true, defect = true, defect_text = true })
  end
  for _, reason in ipairs(diagnosis.reasons) do
    reason.nodes = tables.map(reason.nodes, host)
    object.strict(reason, "a reason")
  end
  local quorum = diagnosis.quorum
  if quorum then
    quorum.able, quorum.unable = tables.map(quorum.able, host), tables.map(quorum.unable, host)
    object.strict(quorum, "a quorum")
  end
  for _, repair in ipairs(diagnosis.repairs) do
    repair.takes = span(repair.takes)
    for _, step in ipairs(repair.steps) do
      step.node, step.after = host(step.node), span(step.after)
      object.strict(step, "a step of a repair", { node = true })
    end
    object.strict(repair, "a repair", { takes = true, loss = true, warning = true })
  end
  object.strict(diagnosis, "the result of explain", { recovers_in = true, quorum = true, lost_keys = true, keys_at_risk = true })
  core.meta(diagnosis).__tostring = function() return text end
  return diagnosis
end
