-- expect: :2: picture.bars: bar 1 must be a name and a number, as in { "n1", 75 }
picture.bars { title = "Keys", { 3, 4, 5 } }
