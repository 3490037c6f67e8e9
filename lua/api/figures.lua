-- The kinds of figure, in the order of FigureKind (sim/trace/enums.h). lesson.lua validates each call of `figure` against its row.
--
--   options   name = type. Each value becomes a row `name<TAB>value` of the FIGURE record; an option of a plural type may have several.
--               "keys"     keys, written as rows `key`     "parts"    words of `parts`          "texts"    any strings
--               "text"     one string                      "slot"     a slot number             "integer"  0 or more
--               "node"     a node, as its host number      "boolean"  true or false             { "a", "b" }  one of these words
--   parts     the words that `show` and `hide` accept
--   actors    the least and the greatest number of actors, if there is a limit
--   nodes     the least number of nodes among them
--   watch     what the simulator records for the figure besides its keys: "slot" (the keys in it), "heartbeats" or "load"
return {
  { "cluster",
    options = { keys = "keys", show = "parts", hide = "parts", title = "text" },
    parts = { "epochs", "flags", "operator", "quorum", "roles", "slots", "writes", "zones" } },

  { "slots",
    options = { keys = "keys", show = "parts", hide = "parts", title = "text", slot = "slot", upto = { "key", "hash", "slot", "owner" } },
    parts = { "lanes", "client", "bits", "bitmap", "steps" } },

  { "migration", nodes = 2, watch = "slot",
    options = { keys = "keys", show = "parts", hide = "parts", title = "text", slot = "slot" },
    parts = {} },

  { "sequence", actors = { 2, 5 },
    options = { keys = "keys", show = "parts", hide = "parts", title = "text" },
    parts = {} },

  { "gossip", watch = "heartbeats",
    options = { show = "parts", subject = "node", fact = { "node", "slots", "suspicion" } },
    parts = { "epochs" } },

  { "election",
    options = { show = "parts", hide = "parts", subject = "node", observer = "node" },
    parts = { "timers", "quorum", "votes", "phases", "timeout" } },

  { "queue", watch = "load",
    options = { keys = "keys", show = "parts", hide = "parts", title = "text" },
    parts = {} },

  { "chart",
    options = { keys = "keys", show = "texts", hide = "parts", title = "text" },
    parts = {} },
}
