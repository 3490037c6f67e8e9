-- expect: :2: cannot wait inside a callback of a library function or a metamethod
("abc"):gsub("b", function() wait "1s" end)
