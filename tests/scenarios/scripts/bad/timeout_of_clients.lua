-- expect: :2: cluster: timeout is the idle timeout of clients, in seconds; for failure detection set node_timeout, as in node_timeout = "5s"
local c = cluster { primaries = 3, timeout = 5000 }
