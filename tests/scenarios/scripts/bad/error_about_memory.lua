-- expect: :2: n1 has not enough memory for the import
error("n1 has not enough memory for the import")
