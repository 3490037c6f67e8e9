-- This module judges two results of a learner's try: the values that are plotted over a knob's slider (measures), and the learner's forecast of the outcome.
local core = require "core"
local check, duration, errors, tables = require "base.check", require "base.duration", require "base.errors", require "base.tables"
local fail, shown, format = errors.fail, errors.shown, string.format

local turn_results = {}
local MEASURES_MAX, FORECASTS_MAX = core.turn_measures_max, core.turn_forecasts_max

-- The following functions handle measures: results of a try that are plotted over the knob's slider. Durations are in seconds, or in ms if the axis ends below 2 s.

---@class Measure
---@field title string
---@field note string
---@field unit string follows a number, with its space
---@field ns integer? of the unit, if the values are durations
---@field max number in thousandths of the unit, like the goals
---@field at_least number?
---@field at_most number?
---@field rival string?

---@param measure Measure
---@param value any
---@param what string
---@return integer thousandths
local function number_of(measure, value, what)
  if measure.ns then value = duration.to_ns(value, what) / measure.ns end
  if type(value) ~= "number" or not (value >= 0 and value < 1e12) then fail("%s must be a number from 0 to 10^12, not %s", what, shown(value)) end
  return math.floor(value * 1000 + 0.5)
end

local measure_options = { [1] = "string", [2] = "string", max = "any", at_least = "any", at_most = "any", unit = "string", rival = "string" }

---@param options KnobMeasure
---@param what string
---@return Measure
local function read_measure(options, what)
  if type(options) ~= "table" or not options[1] or not options.max then fail("%s expects a title and max, as in { \"Outage\", max = \"20s\" }", what) end
  check.options(options, measure_options, what)
  if options.at_least and options.at_most then fail("%s has both at_least and at_most; remove one", what) end
  ---@type table<string, any>
  local measure = { title = options[1], note = options[2] or " ", unit = options.unit == "%" and "%" or " " .. (options.unit or "") }
  if options.rival and not (options.at_least or options.at_most) then fail("%s: rival names the line of a goal; add at_least or at_most", what) end
  measure.rival = options.rival
  if type(options.max) ~= "number" then
    local is_short = duration.to_ns(options.max, what .. ": max") < 2 * duration.SECOND
    measure.ns, measure.unit = is_short and duration.SECOND // 1000 or duration.SECOND, is_short and " ms" or " s"
  end
  for _, name in ipairs { "max", "at_least", "at_most" } do
    measure[name] = options[name] and number_of(measure, options[name], what .. ": " .. name)
  end
  if measure.max <= 0 or (measure.at_least or measure.at_most or 0) > measure.max then fail("%s: max must be positive, and not below the goal", what) end
  return measure
end

---@param list KnobMeasure[]?
---@param what string
---@return Measure[]
function turn_results.read_measures(list, what)
  local measures = {}
  if list then check.integer(#list, 1, MEASURES_MAX, what .. ": the number of measures") end
  for i, options in ipairs(list or {}) do measures[i] = read_measure(options, format("%s: measure %d", what, i)) end
  return measures
end

---@param measures Measure[]
---@param results table
---@param what string
---@return boolean meets_goals
---@return string rows of the VERDICT record
function turn_results.judge_measures(measures, results, what)
  local meets_all, rows = true, ""
  for i, measure in ipairs(measures) do
    if results[i] == nil then fail("%s must return a value for each measure, as in return sentence, true, { 12, 0 }", what) end
    local number = number_of(measure, results[i], format("%s: the value of measure %d", what, i))
    local meets = number >= (measure.at_least or 0) and number <= (measure.at_most or math.huge)
    meets_all, rows = meets_all and meets, rows .. format("\nmeasure\t%d\t%s", number, meets and "met" or "missed")
  end
  return meets_all, rows
end

-- Forecasts: the learner's prediction of the outcome of a try.

---@param forecast TurnForecast
---@param what string
function turn_results.check_forecast(forecast, what)
  check.options(forecast, { [1] = "string", choices = "table", right = "string", wrong = "string" }, what)
  if not forecast[1] or not forecast.choices then fail("%s expects a question and choices, as in { \"Who wins?\", choices = { \"n4\", \"n5\" } }", what) end
  check.integer(#forecast.choices, 2, FORECASTS_MAX, what .. ": the number of choices")
end

---@param forecast TurnForecast
---@param letter string? nil: the learner has made none
---@param results table
---@param what string
---@return boolean is_right
---@return string remark follows the sentence of the verdict
function turn_results.judge_forecast(forecast, letter, results, what)
  local choices = forecast.choices
  local actual = choices[results.forecast] or choices[tables.index_of(choices, results.forecast)]
  if not actual then
    fail("%s must return the choice that came true, as in return sentence, true, { forecast = 2 }; it returned %s", what, shown(results.forecast))
  end
  if not letter then return true, "" end
  local chosen = choices[letter:byte() - 96]
  if chosen == actual then return true, " " .. (forecast.right or "Your forecast was right.") end
  return false, " " .. (forecast.wrong or "Your forecast was wrong.")
end

return turn_results
