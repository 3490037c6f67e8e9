-- expect: node_timeout is 5000; write a duration with its unit, as in "5000ms"
cluster { node_timeout = 5000 }
