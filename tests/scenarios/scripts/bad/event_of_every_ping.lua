-- expect: :2: unknown event "peer_ping"; did you mean "peer_flags"?
on("peer_ping", function() end)
