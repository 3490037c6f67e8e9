#!/bin/sh
# The summary of `slotscope run` names a command that a client's retries may have applied more than once.
#   tests/e2e/cli/repeated_writes.sh BUILD
set -u
suite=repeated_writes
. tests/e2e/wants.sh

# runs FAULT COMMAND CONDITION: the condition is about the value of k afterwards.
runs() {
    cat >retry.lua <<END
local c = cluster { primaries = 3, formed = true }
local shop = c:client { name = "shop", policy = "jedis", rate = 1, keys = "{06S}:{1..9}" }
shop:set("k", 0)
spawn(function() $1 end)
wait "1ms"
shop:call [[$2]]
wait "5s"
expect(tonumber((c:get "k")) $3, "the value of k")
END
    wants 0 run retry.lua
    tr -s ' \n' '  ' <out >joined
}
freeze='c.n2:freeze() wait "3s" c.n2:thaw()'

runs "$freeze" 'INCRBY k 5' '> 5'
holds "a repeated INCRBY is not reported" grep 'retries the INCRBY that ended at [0-9.]* s may have been applied more than once' joined
runs "$freeze" "EVAL \"return redis.call('incr', KEYS[1])\" 1 k" '> 1'
holds "a repeated script is not reported" grep 'retries the EVAL' joined
runs "$freeze" 'SET k 5' '== 5'
holds "a repeated SET is reported" grep -v 'more than once' joined
runs 'c.n2:freeze() wait "1s" c.n2:thaw()' 'INCRBY k 5' '== 5'
holds "a slow INCRBY is reported" grep -v 'more than once' joined

verdict "the summary"
