-- expect: :2: picture.boxes: keys "user:{9..1}" must have a range of at most 100000 numbers, such as {1..10000}
picture.boxes { keys = "user:{9..1}", servers = { "a", "b" } }
