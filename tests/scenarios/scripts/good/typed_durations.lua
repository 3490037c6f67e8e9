-- A duration is taken as people write it, as long as it can mean one thing only.
local same = {
  ["1,5s"] = "1500ms", ["2 minutes"] = "2min", ["1 minute"] = "1min", ["5 seconds"] = "5s", ["5 sec."] = "5s", ["5\u{A0}s"] = "5s",
  ["5S"] = "5s", ["1 hour"] = "1h", ["250 msec"] = "250ms", ["0,25 s"] = "250ms", [" 5s\u{200B}"] = "5s", ["10 µs"] = "10us", [".5s"] = "500ms", ["1 min 30 s"] = "90s", ["1h30min"] = "90min",
}
for written, meant in pairs(same) do
  expect(duration(written) == duration(meant), "%s is %s", written, meant)
end
for _, unclear in ipairs { "1,500s", "5 parsecs", "1,5", "5", "1,2,3s", "s", "1.s", "30 s 1 min", "1s 1s", ",s", "5s and more" } do
  expect(not pcall(duration, unclear), "%s is no duration", unclear)
end
