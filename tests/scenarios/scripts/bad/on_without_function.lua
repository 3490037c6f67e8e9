-- expect: :2: on expects a function, as in on("election_won", function(e) ... end), not nil
on("failed")
