-- expect: :2: wait: "1,500ms" can mean 1.500 or 1500; write a point, or no mark at all
wait "1,500ms"
