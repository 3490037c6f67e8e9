-- expect: :2: "io" is not available: scenarios cannot access files; use say or report for output
io.open("/etc/passwd")
