-- expect: :2: wait: "1,500ms" is ambiguous; write 1.500 or 1500
wait "1,500ms"
