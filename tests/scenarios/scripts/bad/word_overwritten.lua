-- expect: :2: "step" is a built-in name and cannot be assigned; choose another name
step = 5
