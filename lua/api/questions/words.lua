-- Normalizes the text of an answer.
local core = require "core"

local words = {}

-- Typographic characters that word processors and spreadsheets insert, with their ASCII equivalents.
local ASCII = { ["\u{A0}"] = " ", ["\u{2009}"] = " ", ["\u{202F}"] = " ", ["\u{2010}"] = "-", ["\u{2011}"] = "-", ["\u{2013}"] = "-",
  ["\u{2014}"] = "-", ["\u{2212}"] = "-", ["\u{2018}"] = "'", ["\u{2019}"] = "'", ["\u{201C}"] = "\"", ["\u{201D}"] = "\"",
  ["\u{201E}"] = "\"", ["\u{2192}"] = ">", ["\u{2248}"] = "~", ["\u{FF05}"] = "%", ["\u{FF0C}"] = "," }

-- Converts a text to lower case and ASCII punctuation, and strips surrounding quotation marks and a final full stop.
---@param text string
---@return string
function words.tidy(text)
  text = text:gsub("[\xC2-\xF4][\x80-\xBF]+", ASCII):lower():gsub("^[%s'\"`]+", "")
  return text:match "^.*[^%s'\"`.]" or ""
end

-- Removes case, blanks and commas, so that "n, Y n" equals "nyn".
---@param text string
---@return string
function words.plain(text) return (text:lower():gsub("[%s,]", "")) end

-- Keeps only letters and digits, in lower case, so that "-MOVED" equals "moved". This also works for other alphabets.
---@param text string
---@return string
function words.letters_of(text) return (core.fold_words(text):gsub(" ", "")) end

---@param text string
---@return boolean
function words.is_blank(text) return words.tidy(text):find "^[-?_]?$" ~= nil end

return words
