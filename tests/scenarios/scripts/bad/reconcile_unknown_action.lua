-- expect: :3: reconcile: there is no action "reboot"
local c = cluster { primaries = 3, formed = true }
c:reconcile(function(view) return { "reboot", view.nodes[1].node } end)
