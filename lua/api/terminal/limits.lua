-- These limits bound what one typed line may cost (docs/reference/terminal.md), so that the terminal stays within the
-- limits of a scenario.
local KIB, MIB = 1 << 10, 1 << 20

return {
  input_bytes = 64 * KIB, -- the most text entered at once, and in a command with its continuation lines
  queued_lines = 1000,
  queued_bytes = 256 * KIB,
  stages = 8, -- commands in one pipeline
  expanded_words = 17000, -- words in a command after expanding {A..B}; enough for all slots
  expanded_word_bytes = 64,
  files = 32, -- files that one command may read
  repeats = 1000,
  redirects = 100,
  watched_keys = 32,
  sleep_seconds = 3600,
  new_servers = 100,
  directives = 100, -- configuration directives in the arguments of redis-server
  created_bytes = 16 * MIB, -- data that one line may create, as terminal/sizes.lua estimates it
  output_bytes = 4 * MIB, -- output of one typed line
  run_output_bytes = 64 * MIB, -- output of the whole run; once it is used up, each typed line prints at most 64 KiB
  piece_bytes = 64 * KIB, -- at most this much in one output record, piped line, Pub/Sub message or history entry
  kept_lines = 10000, -- lines that tail and grep -B may buffer
  filter_work = 200000000, -- work of one pipeline, in steps of a regular expression
  history_bytes = 2 * MIB,
}
