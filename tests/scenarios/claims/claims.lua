-- claims.lua -- compares what a lesson says with its run. tests/scenarios/test_lesson_claims.c puts this file and the claims about one
-- lesson before the lesson, so that the three are one script.
--
--   claim("*%s* voted for *%s*.", function(voter, candidate) ... end)   is it so at the moment when this is said?
--   answer("Who will own slot 0", function() return "n1" end)           how does the right choice begin when it is told?
--
-- %s stands for a value: a node, a number, or a text such as "2.9 s". The function must notice a false one: it is asked again with each
-- value changed, and must say no then. %* stands for words that are not compared. Each claim must be made in one of the runs.
--
-- Both look a moment later, in a process of their own: then the lists of all() have what happens at the same time.
-- In a lesson with beats, a sentence is compared when its motion begins, and an answer at the next beat or question.
local say_globally, beat_globally, predict_globally, cluster_globally, about_globally = say, beat, predict, cluster, about
local claim, answer, all, about, the_cluster, say, beat, predict, cluster
do
  local claims, answers = {}, {}

  function claim(words, holds)
    local pattern = words:gsub("[%^%$%(%)%.%[%]%*%+%-%?]", function(sign) return "%" .. sign end)
    pattern = pattern:gsub("%%%%%*", ".-"):gsub("%%s", "([^*]-)")
    if words:find "%%s%.$" then pattern = pattern .. "$" end -- "2.9 s." has two points
    local _, places = words:gsub("%%s", "")
    claims[#claims + 1] = { words = words, pattern = pattern, places = places, holds = holds }
    report("claim", words)
  end

  function answer(question, right)
    answers[#answers + 1] = { question = question, right = right }
    report("claim", question)
  end

  -- All events of a kind so far, in a list that grows.
  function all(event)
    local list = {}
    on(event, function(e) list[#list + 1] = e end)
    return list
  end

  -- Does a text such as "2.9 s" mean this time? Texts are rounded, and scripts look every 10 ms.
  function about(text, time)
    if time == nil then return about_globally(text) end -- the lesson's own call
    local ok, told = pcall(duration, (tostring(text):gsub(" ", "")))
    if not ok then return false end
    time = duration(time)
    local off = told > time and told - time or time - told
    return off <= time * 0.06 + "11ms"
  end

  local function value_of(word)
    local ok, node = pcall(find, word)
    return ok and node or tonumber(word) or word
  end

  local function changed(value)
    if type(value) == "number" then return value + 1 end
    if type(value) == "string" then return pcall(duration, (value:gsub(" ", ""))) and "77min" or value .. "?" end
    for _, name in ipairs { "n1", "n2", "s1", "s2" } do
      local ok, other = pcall(find, name)
      if ok and other ~= value then return other end
    end
  end

  local function compare(row, words)
    local values = { words:match(row.pattern) }
    if #values == 0 then return end
    for i = 1, row.places do values[i] = value_of(values[i]) end
    local holds = row.holds(table.unpack(values, 1, row.places))
    expect(holds, "claim: %s", row.words)
    for i = 1, row.places do
      local right = values[i]
      values[i] = changed(right)
      if row.holds(table.unpack(values, 1, row.places)) then expect(false, "blind: %s, value %d", row.words, i) end
      values[i] = right
    end
  end

  local function compare_sentence(text, ...)
    local words = select("#", ...) > 0 and text:format(...) or text
    for _, row in ipairs(claims) do spawn(compare, row, words) end
    return words
  end

  function say(...) say_globally("%s", compare_sentence(...)) end

  local function compare_answer(row, question, told)
    local right = row.right() or "nothing that was true"
    local whole = false -- "bar" is not "bar and zap"
    for _, choice in ipairs(question.choices) do whole = whole or choice == right end
    for i, choice in ipairs(question.choices) do
      local begins = choice:sub(1, #right) == right and (choice == right or not whole)
      expect(begins == (i == told), "claim: %s", row.question)
    end
  end

  local has_beats, pending = false, nil -- pending: the question of a lesson whose answer has not been compared yet

  local function compare_question(question)
    local told = question.answer
    if type(told) == "function" then told = told() end
    for _, row in ipairs(answers) do
      if question[1]:find(row.question, 1, true) then spawn(compare_answer, row, question, told) end
    end
  end

  local function compare_pending()
    if pending then compare_question(pending) end
    pending = nil
  end

  function beat(...)
    has_beats = true
    compare_pending()
    beat_globally("%s", compare_sentence(...))
  end

  function predict(question)
    compare_pending()
    local handle = predict_globally(question)
    pending = has_beats and question or nil
    return { reveal = function()
      pending = nil
      compare_question(question)
      handle:reveal()
    end }
  end

  -- The newest cluster of the lesson.
  function cluster(options)
    local made = cluster_globally(options)
    the_cluster = made
    return made
  end
end
