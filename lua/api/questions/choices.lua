-- This module parses the answer to a multiple-choice question: one choice or a sequence, given as labels, button numbers or letters.
local core = require "core"
local tables, words = require "base.tables", require "questions.words"

---@class Choices
---@field labels string[]
---@field letters string? one for each label; by default a, b, c and so on
---@field has_no_buttons boolean? the student has seen no numbers
---@field index ChoiceIndex? built when it is first needed

---@class ChoiceIndex
---@field exact table<string, integer|false> false: several labels have this form
---@field folded table<string, integer|false>
---@field marks table<string, integer> letters and button numbers
---@field size_max integer of a label

local choices = {}
local BLANK = 0
local SEPARATORS = { "\n", ";", "|", ",", ">", "/", "%s" }
choices.ALPHABET, choices.BLANK = "abcdefghijklmnopqrstuvwxyz", BLANK

---@param offered Choices
---@return string
function choices.letters(offered) return offered.letters or choices.ALPHABET:sub(1, #offered.labels) end

---@param offered Choices
---@param picks integer[]
---@return string letters
---@return string[] labels
function choices.texts(offered, picks)
  local letters = choices.letters(offered)
  return table.concat(tables.map(picks, function(pick) return pick == BLANK and "-" or letters:sub(pick, pick) end)),
    tables.map(picks, function(pick) return offered.labels[pick] or "-" end)
end

-- Normalizes a text for exact comparison. Unlike core.fold_words, it keeps punctuation: "< 5" is not "> 5".
local function exact(text) return (words.tidy(text):gsub("[%s*`\\]", "")) end

local function leading_number(label) return (label .. " "):match "^(%d+),?[ %a]" end

---Returns whether an answer such as "2" is allowed to mean the second choice. It is not if the choices have no numbered buttons, or if most
---labels are numbers that could be confused with positions, such as 1, 3 and 6.
---@param offered Choices
---@return boolean
function choices.takes_numbers(offered)
  local count, has_conflict = 0, false
  for i, label in ipairs(offered.labels) do
    local number = tonumber(exact(label):match "^%d+$")
    if number then count, has_conflict = count + 1, has_conflict or number ~= i and offered.labels[number] ~= nil end
  end
  return not (offered.has_no_buttons or has_conflict and 2 * count > #offered.labels)
end

---@param offered Choices
---@return ChoiceIndex
local function index_of(offered)
  if offered.index then return offered.index end
  ---@type ChoiceIndex
  local index = { exact = {}, folded = {}, marks = {}, size_max = 0 }
  local letters, takes_numbers = choices.letters(offered), choices.takes_numbers(offered)
  for i, label in ipairs(offered.labels) do
    local text, folded = exact(label), core.fold_words(label)
    index.exact[text], index.folded[folded] = index.exact[text] == nil and i, index.folded[folded] == nil and i
    index.size_max = math.max(index.size_max, #label)
    if i <= #letters then index.marks[letters:sub(i, i)] = i end
    if takes_numbers then index.marks[tostring(i)] = i end
  end
  for _, label in ipairs(offered.labels) do -- the answer "2" does not select the second choice if it could be short for another one, such as "2 nodes"
    local number = leading_number(label)
    if index.marks[number] and leading_number(offered.labels[index.marks[number]]) ~= number then index.marks[number] = nil end
  end
  index.exact[""], index.folded[""] = false, false
  index.marks["0"] = index.marks["10"] -- the answer "0" means the tenth choice, whose button has that key
  index.marks.yes, index.marks.no = index.marks.n and index.marks.y, index.marks.y and index.marks.n
  offered.index = index
  return index
end

---Returns the number of the choice that a student's answer names. For a second choice with the label "ASK", it accepts "ASK", "b", "(2)" and "b) ask".
---@param offered Choices
---@param given string
---@return integer?
function choices.read_one(offered, given)
  local index = index_of(offered)
  local found = index.exact[exact(given)] or index.folded[core.fold_words(given)]
  if found then return found end
  local mark, rest = words.tidy(given):match "^%(?(%w+)[ ).:]*(.*)$"
  if rest == "" then return index.marks[mark] end
  found = index.marks[mark] or tonumber(mark)
  return offered.labels[found] and core.fold_words(rest) == core.fold_words(offered.labels[found]) and found or nil
end

-- The following functions parse a sequence of choices. Each returns their numbers, or nil if the text is not in the form that it reads.

---Reads a sequence with one character for each choice, as in "vam", "1 2-3" or "1. no 2. yes".
---@param offered Choices
---@param text string
---@return integer[]?
local function read_characters(offered, text)
  local marks, picks = index_of(offered).marks, {}
  if marks.yes then text = text:gsub("%a+", { yes = "y", no = "n" }) end
  if text:find "%a" then text = text:gsub("%d+[.):]", "") end
  for character in text:gmatch "[^%s,;/|>.()\\\"']" do
    local pick = marks[character] or character:find "[-?_]" and BLANK
    if not pick then return nil end
    picks[#picks + 1] = pick
  end
  return picks
end

---Parses answers that are numbered by card (one item of an exercise). "1. ASK 3. MOVED" leaves the second card unanswered.
---@param offered Choices
---@param text string
---@param count integer
---@return integer[]?
local function read_numbered(offered, text, count)
  if not text:find "^%d+[.):]%D" then return nil end
  local picks = {}
  for place, item in (" " .. text):gsub("[%s,;](%d+)[.):](%D)", "\0%1:%2"):gmatch "\0(%d+):([^\0]*)" do
    item = item:match "^.*[^%s,;]" or ""
    local pick = choices.read_one(offered, item) or words.is_blank(item) and BLANK
    if not pick or tonumber(place) <= #picks or tonumber(place) > count then return nil end
    for i = #picks + 1, tonumber(place) - 1 do picks[i] = BLANK end
    picks[#picks + 1] = pick
  end
  return picks
end

---Finds the longest label of a choice that begins at pieces[first], where `pieces` is the answer split at `separator`. A label that contains the separator
---spans several pieces.
---@param offered Choices
---@param pieces string[]
---@param first integer
---@param separator string
---@return integer? pick
---@return integer last
local function read_item(offered, pieces, first, separator)
  local index, text, is_blank = index_of(offered), pieces[first], words.is_blank(pieces[first])
  local pick, last = choices.read_one(offered, text) or is_blank and BLANK or nil, first
  for i = first + 1, #pieces do
    text = text .. separator .. pieces[i]
    if #text > 2 * index.size_max then break end
    local found = index.exact[exact(text)] or not (is_blank or words.is_blank(pieces[i])) and index.folded[core.fold_words(text)]
    if found and separator ~= "\n" then pick, last = found, i end
  end
  return pick, last
end

---Parses a list of labels of choices, as in "The value, , ASK". An empty item leaves that part of the exercise unanswered.
---@param offered Choices
---@param text string
---@param separator string
---@return integer[]?
local function read_separated(offered, text, separator)
  local is_space, pieces, picks, last = separator == "%s", {}, {}, 0
  if not is_space and not text:find(separator) then return nil end
  for piece in text:gmatch(is_space and "%S+" or "[^" .. separator .. "]*") do pieces[#pieces + 1] = piece end
  while last < #pieces do
    local pick
    pick, last = read_item(offered, pieces, last + 1, is_space and " " or separator)
    if not pick then return nil end
    picks[#picks + 1] = pick
  end
  return picks
end

local function without_blanks(picks) return tables.filter(picks, function(pick) return pick ~= BLANK end) end

---@param offered Choices
---@param given string
---@param count integer? of the cards; without it, there are no blanks
---@return integer[]? picks may be more or fewer than `count`
function choices.read_sequence(offered, given, count)
  local text = words.tidy(given):gsub("%->", ">")
  local characters = read_characters(offered, text)
  local filled = characters and without_blanks(characters)
  if filled and (#filled == count or not count and text:find "%a") then return filled end
  local picks = read_numbered(offered, text, count or #offered.labels)
  if not text:find "[^%w?_-]" and count and characters and text:find "[?_-]" then picks = characters end -- read "-a-" as three answers, two of them blank
  for _, separator in ipairs(SEPARATORS) do picks = picks or read_separated(offered, text, separator) end
  picks = picks or characters
  if not picks then return nil end
  while count and #picks > count and picks[#picks] == BLANK do picks[#picks] = nil end
  return count and #picks <= count and picks or without_blanks(picks) -- if there are too many answers, drop the blank ones, like the "-" of "ASK - MOVED"
end

return choices
