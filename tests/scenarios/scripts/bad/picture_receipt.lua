-- expect: :3: client1 has no workload; c:client { rate = 200 } makes one
local shop = client()
picture.receipts { shop }
