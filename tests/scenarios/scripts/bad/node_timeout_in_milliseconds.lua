-- expect: cluster: node_timeout: 5000 has no unit; write a duration such as "5000ms"
cluster { node_timeout = 5000 }
