-- expect: exercise "lost" expects either answer, or low and high
exercise { "lost", question = "How many?", low = 3 }
