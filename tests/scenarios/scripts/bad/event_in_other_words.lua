-- expect: :2: there is no event "failover"; write on("election_won", function(e) ... end)
on("failover", function() end)
