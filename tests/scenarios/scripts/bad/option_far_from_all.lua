-- expect: profile: unknown option "banana"; valid names: name, node, rules
profile { banana = true }
