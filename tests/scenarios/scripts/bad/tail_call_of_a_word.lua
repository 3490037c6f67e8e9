-- expect: wait: 5 has no unit; write a duration such as "5s" or "500ms"
return wait(5)
