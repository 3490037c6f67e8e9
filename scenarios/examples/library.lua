title "The library's catalogue"
local c = cluster { primaries = 5, formed = true, node_timeout = "2s" }
c:scale { replicas = 1 }
local desk = c:client { name = "desk", rate = 0 }
local books = { "book:emma", "book:dune", "book:ivanhoe" }
local owner = c:owner(slot_of "book:emma")

figure { "slots", c, keys = "book:emma" }
beat("The name of a key decides its **slot**. The slot of `book:emma` belongs to *%s*.", owner)

figure { "cluster", c, desk, keys = books }
beat "The desk stores three books. Each goes to the owner of its slot, and a replica copies it."
  for _, book in ipairs(books) do desk:set(book, "in") end
  wait "10ms"
beat("Now *%s* crashes.", owner)
  owner:kill()
predict { "Ten seconds later, the desk asks for `book:emma`. What does it get?",
  choices = { "An error", "The book" }, answer = 2,
  why = { "That is true only until the replica has been promoted.", "The replica has been promoted, with its copy." } }
  wait "10s"
  expect(desk:get "book:emma" == "in", "the book is still there")
beat "A replica has replaced its primary: this is a **failover**."
takeaway { "Replicas keep data available.", "One takes over when its primary crashes.", owner, "book:emma" }

figure { "election", c, subject = owner }
beat "Most of the outage was waiting: the other primaries had to notice the silence first."
