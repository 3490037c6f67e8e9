#!/bin/sh
# The cluster tests of Redis 8.6 or Valkey 9.1 (tests/unit/cluster), with a virtual node in place of each server. They are not part of this
# repository: TESTS is the folder `tests` of either source.
#   tests/real/gateway/unit_suite.sh TESTS BUILD [UNIT...]     as in: tests/real/gateway/unit_suite.sh ~/valkey/tests build base links
#   REDIS=PATH, VALKEY=PATH   the real server, with its tools beside it (default: the one in BUILD/servers). REAL=1 runs the tests on it
#   JOBS=8        units that run at the same time. Each uses 100 ports from PORT=24000 on, and those 10000 higher
#   LIMIT=900     seconds for one unit. ONLY=REGEXP selects steps by name
#   LOGS=FOLDER   keeps the output of each unit and the logs of its servers
exec python3 -B "$(dirname "$0")/suite/unit_suite.py" "$@"
