-- A script from before pictures may have things of its own with these names.
picture = { "a", "b" }
expect(#picture == 2 and picture[2] == "b", "its own list stays")
picture = "text"
expect(picture == "text", "and can be changed")
function hash_of(key) return #key end
expect(hash_of "foo" == 3, "its own function stays")
expect(slot_of "foo" == 12182, "the others work")
picture = nil
expect(pcall(function() picture.none() end), "without its own it is that of the language again")
