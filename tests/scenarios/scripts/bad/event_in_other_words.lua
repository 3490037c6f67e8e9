-- expect: :2: unknown event "failover"; write on("election_won", function(e) ... end)
on("failover", function() end)
