-- This module shows two branches of a lesson side by side. A branch is a period of the run, with the figure that was selected during it
-- (viz/scene/branches.h).
local core = require "core"
local check, errors, narration = require "base.check", require "base.errors", require "narration"
local fail, shown, cell = errors.fail, errors.shown, narration.cell

local branches = {}
local KIND = 9 -- the value of FIGURE_BRANCHES in the C enum FigureKind
local count = 0
local figure ---@type string? the rows of the figure in force

---Writes to the trace which figure illustrates the following beats, and remembers it for later calls of branch().
---@param kind integer
---@param rows string
function branches.choose_figure(kind, rows)
  figure = rows
  core.note("figure", kind, rows)
end

---@param rows string[] they precede those of the figure in force
local function record(rows)
  if not figure then return fail "branch captures a figure, but there is none yet; call figure where the branch begins" end
  if figure ~= "" then rows[#rows + 1] = figure end
  narration.end_motion()
  core.note("figure", KIND, table.concat(rows, "\n"))
  narration.continue_scene()
end

---@param spec string|BranchSpec
---@return integer
function branches.branch(spec)
  if type(spec) == "string" then spec = { spec } end
  check.table(spec, "branch", "branch { \"A crash\", harm = \"The cart is lost\" }")
  check.options(spec, { "any", note = "any", harm = "any", result = "any" }, "branch")
  if spec.harm and spec.result then fail "branch takes either harm or result; remove one" end
  local rows = { "branch\t" .. cell(spec[1], "branch: the title") }
  for _, name in ipairs { "note", "harm", "result" } do -- the option `harm` is written to the trace as "failure", because charts use the name "harm"
    if spec[name] then rows[#rows + 1] = (name == "harm" and "failure" or name) .. "\t" .. cell(spec[name], "branch: " .. name) end
  end
  record(rows)
  count = count + 1
  return count
end

---@param value any
---@param side string
---@return integer
local function number_of(value, side)
  if math.type(value) ~= "integer" or value < 1 or value > count then
    fail("figure \"branches\": the %s side must be a result of branch, not %s", side, shown(value))
  end
  return value
end

---@param options FigureSpec
function branches.show(options)
  check.options(options, { "any", "any", "any" }, "figure \"branches\"")
  local left, right = number_of(options[2], "left"), options[3]
  right = type(right) == "string" and "0\t" .. cell(right, "figure \"branches\": the title") or number_of(right, "right")
  record { "branches\t" .. left .. "\t" .. right }
end

return branches
