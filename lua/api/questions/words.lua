-- Normalizes the text of an answer.
local core = require "core"

local words = {}

-- What word processors and spreadsheets put in place of ASCII.
local ASCII = { ["\u{A0}"] = " ", ["\u{2009}"] = " ", ["\u{202F}"] = " ", ["\u{2010}"] = "-", ["\u{2011}"] = "-", ["\u{2013}"] = "-",
  ["\u{2014}"] = "-", ["\u{2212}"] = "-", ["\u{2018}"] = "'", ["\u{2019}"] = "'", ["\u{201C}"] = "\"", ["\u{201D}"] = "\"",
  ["\u{201E}"] = "\"", ["\u{2192}"] = ">", ["\u{2248}"] = "~", ["\u{FF05}"] = "%", ["\u{FF0C}"] = "," }

-- In lower case and ASCII punctuation, without quotation marks around it and without a final full stop.
---@param text string
---@return string
function words.tidy(text)
  text = text:gsub("[\xC2-\xF4][\x80-\xBF]+", ASCII):lower():gsub("^[%s'\"`]+", "")
  return text:match "^.*[^%s'\"`.]" or ""
end

-- Makes "n, Y n" equal to "nyn".
---@param text string
---@return string
function words.plain(text) return (text:lower():gsub("[%s,]", "")) end

-- Makes "-MOVED" equal to "moved", also in other alphabets.
---@param text string
---@return string
function words.letters_of(text) return (core.fold_words(text):gsub(" ", "")) end

---@param text string
---@return boolean
function words.is_blank(text) return words.tidy(text):find "^[-?_]?$" ~= nil end

return words
