-- expect: :3: reconcile: unknown action "reboot"; valid names
local c = cluster { primaries = 3, formed = true }
c:reconcile(function(view) return { "reboot", view.nodes[1].node } end)
