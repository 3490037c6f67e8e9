-- expect: :2: picture has no "bar"; did you mean "bars"?
picture.bar { title = "Keys", { "n1", 3 } }
