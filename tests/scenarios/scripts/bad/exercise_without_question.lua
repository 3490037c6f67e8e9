-- expect: exercise expects a name and a question, as in exercise { "lost", question = ..., answer = ... }
exercise { "lost", answer = 3 }
