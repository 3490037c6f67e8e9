-- expect: :2: "profile" is a built-in name and cannot be assigned; choose another name
profile = "valkey-8.0"
