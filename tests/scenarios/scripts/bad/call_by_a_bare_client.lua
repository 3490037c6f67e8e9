-- expect: :2: client1 has no workload; create the client with c:client { rate = 200 }
client {}:get "foo"
