# explain_text.sh -- assertions on the text of `slotscope explain`, for scripts that also use wants.sh.
# shellcheck shell=sh

# The impact and the causes of the text in `out`, as in the head of a recording.
summary() {
    awk 'NR <= 2 { verdict = verdict " " $0 }
        $1 == "Cause:" { sub(/\.$/, "", $2); if (!seen[$2]++) causes = causes " " $2 }
        END { impact = match(verdict, /is (healthy|down|degraded|unknown)/) ? substr(verdict, RSTART + 3, RLENGTH - 3) : "none"
            print impact causes }' out
}
# explains STATUS FILE...: for node lists, `out` gets the text with all details, and then the repairs of the JSON, with their steps and scripts.
explains() {
    wanted=$1
    shift
    case $1 in *.txt) ;; *) wants "$wanted" explain "$@" && return ;; esac
    wants "$wanted" explain "$@" --details --json repairs.json
    sed -n '/"repairs":/,/"members":/ { s/\\"/"/g; s/\\n/ /g; p; }' repairs.json >>out
}
# diagnoses SUMMARY FILE...
diagnoses() {
    expected=$1
    shift
    if [ "$expected" = healthy ]; then explains 0 "$@"; else explains 1 "$@"; fi
    holds "explain $*: $(summary), not $expected" test "$(summary)" = "$expected"
}
# says PATTERN...: in the text, wherever its lines are wrapped.
says() {
    tr -s ' \n' '  ' <out >joined
    for pattern; do holds "the text lacks $pattern: $(cat out)" grep -q -- "$pattern" joined; done
}
lacks() { holds "the text has $1: $(cat out)" test "$(grep -c -- "$1" out)" = 0; }
