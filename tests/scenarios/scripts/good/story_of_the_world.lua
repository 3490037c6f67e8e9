-- A story in the scripts of its audience: titles, steps, questions, zones, keys and values.
title "Отказ узла · 节点故障 · ノード障害"
step "Ελληνικά, Česky, Türkçe, عربي, עברית"
local c = cluster { primaries = 3, node_timeout = "2s", zones = { "巴黎", "روما", "東京" } }
c:create()
wait "3s"
say "Узел *n1* умер. 主节点 *n1* 死了。 マスター *n1* が停止。 العقدة ماتت 😀 → ✓"
wait "1s"
expect(c.n1.zone == "巴黎" and #c:zone "روما" == 1, "zones have names in any script")

step "键与值"
c:set("用户:名字", "สวัสดี नमस्ते 👨‍👩‍👧")
expect(c:get "用户:名字" == "สวัสดี नमस्ते 👨‍👩‍👧", "keys and values are bytes")
expect(slot_of "用户:名字" == 7308, "and so are slots")
say "العقدة *n1* ماتت في الثانية 5 (انظر `CLUSTER NODES`)."
predict { "谁会最先注意到故障？", choices = { "所有节点同时", "לא אחד", "마지막 노드" }, answer = 3 }
wait "1s"
