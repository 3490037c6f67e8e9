-- expect: :2: client1 has no workload; c:client { rate = 200 } makes one
client {}:get "foo"
