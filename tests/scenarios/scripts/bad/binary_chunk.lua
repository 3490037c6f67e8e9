Lua -- expect: this is a compiled Lua chunk; a scenario must be source text
