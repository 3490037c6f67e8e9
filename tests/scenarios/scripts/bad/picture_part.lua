-- expect: :2: picture.key: upto must be "key", "number", "bits", "slot" or "owner", not "hash"
picture.key { "foo", upto = "hash" }
