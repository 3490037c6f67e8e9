-- expect: :2: "coroutine" is not available: use spawn to start a task, and wait to suspend it
coroutine.create(function() end)
