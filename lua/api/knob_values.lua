-- The values of a knob: those of a slider, a menu or a text field, and their texts for --set and for the window.
local core = require "core"
local duration, errors, tables = require "base.duration", require "base.errors", require "base.tables"
local read_choice, quantities = require("questions.choices").read_one, require "questions.quantities"
local fail, shown, format = errors.fail, errors.shown, string.format

local knob_values = {}
local STOPS_USUAL, STOPS_MAX, CHOICES_MAX, TEXT_MAX = 60, 1000, 5, core.try_text_max

---@class KnobValues
---@field control "slider"|"menu"|"text"
---@field start any
---@field solution any
---@field examples any[]? of a slider
---@field parse fun(text: string, what: string): any
---@field text fun(value: any): string what `parse` reads
---@field label fun(value: any): string
---@field stops fun(start: any): any[] what the control offers, in order

---@param number number
---@return number
local function tidy(number)
  local rounded = tonumber(format("%.12g", number)) or number
  return math.tointeger(rounded) or rounded
end

---Returns the default step of a slider whose range is `span`: the smallest of 1, 2, 5, 10, 20, ... (or of 0.1, 0.2, ... unless `is_whole`) that gives at most STOPS_USUAL steps.
---@param span number
---@param is_whole boolean
---@return number
local function usual_step(span, is_whole)
  local power = is_whole and 1 or 1e-9
  while true do
    for _, factor in ipairs { 1, 2, 5 } do
      if span / (power * factor) <= STOPS_USUAL then return power * factor end
    end
    power = power * 10
  end
end

---@param options KnobOptions
---@param what string
---@return KnobValues
local function slider(options, what)
  local is_time = type(options.from) ~= "number"
  local function number_of(value, name)
    if is_time then return duration.to_ns(value, what .. ": " .. name) end
    if type(value) ~= "number" or value ~= value or math.abs(value) >= 1e15 then
      fail("%s: %s must be a number, not %s", what, name, shown(value))
    end
    return value
  end
  local function value_of(number) return is_time and duration.from_ns(number) or tidy(number) end
  local from, to = number_of(options.from, "from"), number_of(options.to, "to")
  if from >= to then fail("%s: from must be less than to", what) end
  local step = options.step and number_of(options.step, "step") or usual_step(to - from, math.type(from) == "integer" and math.type(to) == "integer")
  if step <= 0 or (to - from) / step > STOPS_MAX then fail("%s: step must be positive, and give at most %d values", what, STOPS_MAX) end
  local solution, unit = number_of(options.solution, "solution"), options.unit and (options.unit == "%" and "%" or " " .. options.unit) or ""
  local values = { control = "slider", start = value_of(number_of(options.start, "start")), solution = value_of(solution) }
  values.examples = tables.map(options.examples or { options.from, options.to }, function(value) return value_of(number_of(value, "examples")) end)
  function values.text(value) return is_time and core.span_text(value.ns) or tostring(value) end
  function values.label(value) return tostring(value) .. unit end
  function values.parse(text, place)
    if is_time then return duration.from_ns(duration.to_ns(text, place)) end
    local readings = quantities.numbers(text:sub(-#unit) == unit and text:sub(1, -#unit - 1) or text, unit)
    if math.type(tidy(step)) == "integer" then tables.sort(readings, function(a, b) return a > b end) end -- "2.000" can mean 2 or 2000; integer sliders prefer the larger
    local number = tables.find(readings, function(reading) return from <= reading and reading <= to end)
    if not number then return fail("%s=%s: expected a number from %s to %s", place, text, from, to) end
    if math.type(tidy(step)) == "integer" and number % 1 ~= 0 then fail("%s=%s: expected a whole number", place, text) end
    return tidy(number)
  end
  function values.stops(start)
    local numbers = {}
    for _, number in ipairs { from, to, solution, number_of(start, "start") } do numbers[is_time and number or tidy(number)] = true end
    for _, example in ipairs(values.examples) do numbers[number_of(example, "examples")] = true end
    for i = from // step + 1, to // step do numbers[is_time and math.floor(i * step) or tidy(i * step)] = true end
    return tables.map(tables.sorted_keys(numbers), value_of)
  end
  return values
end

---@param options KnobOptions
---@param what string
---@return KnobValues
local function menu(options, what)
  local choices, labels = {}, {}
  if #options.choices < 2 or #options.choices > CHOICES_MAX then fail("%s expects 2 to %d choices, not %d", what, CHOICES_MAX, #options.choices) end
  for i, entry in ipairs(options.choices) do
    local choice = type(entry) == "table" and not tables.creation_order[entry] and not duration.is(entry) and entry or { entry, entry }
    if type(choice[1]) ~= "string" and type(choice[1]) ~= "number" then fail("%s: choice %d must be a string or a number, not %s", what, i, shown(choice[1])) end
    choices[i], labels[choice[1]] = choice[1], tostring(choice[2] or choice[1])
  end
  local values = { control = "menu", start = options.start, text = tostring }
  function values.label(value) return labels[value] end
  function values.stops() return choices end
  local function is_button_number(choice) return choices[tonumber(choice)] end
  local offered = { labels = tables.map(choices, values.label), letters = "", has_no_buttons = tables.find(choices, is_button_number) ~= nil }
  function values.parse(text, place)
    for _, choice in ipairs(choices) do
      if tostring(choice):lower() == text:lower() then return choice end
    end
    return choices[read_choice(offered, text)] or fail("%s=%s: expected one of %s", place, text, table.concat(offered.labels, ", "))
  end
  values.solution = values.parse(tostring(options.solution), what .. ": solution")
  return values
end

---@param options KnobOptions
---@param what string
---@return KnobValues
local function text_field(options, what)
  local values = { control = "text", text = tostring, label = tostring }
  function values.stops() return {} end
  function values.parse(text, place)
    if type(text) ~= "string" or text == "" or #text > TEXT_MAX or text:find "%c" then
      fail("%s must be one non-empty line of at most %d bytes, not %s", place, TEXT_MAX, shown(text))
    end
    return text
  end
  values.start, values.solution = values.parse(options.start, what .. ": start"), values.parse(options.solution, what .. ": solution")
  return values
end

---@param options KnobOptions
---@param what string
---@return KnobValues
function knob_values.of(options, what)
  local has_range = options.from ~= nil or options.to ~= nil
  if has_range and options.choices then fail("%s has both a range and choices; remove one", what) end
  return (has_range and slider or options.choices and menu or text_field)(options, what)
end

return knob_values
