-- expect: profile does not know "banana"; valid names: name, node, rules
profile { banana = true }
