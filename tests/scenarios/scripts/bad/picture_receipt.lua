-- expect: :3: client1 has no workload; create the client with c:client { rate = 200 }
local shop = client()
picture.receipts { shop }
