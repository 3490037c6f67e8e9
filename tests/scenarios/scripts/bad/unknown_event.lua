-- expect: :2: unknown event "election_one"; did you mean "election_won"?
on("election_one", function() end)
