#!/bin/sh
# `make bench`: all benchmarks; with a commit those of clusters, by its program and today's in turn, and the ratios.
#   .ci/bench.sh OUT COMMIT PROGRAM...     COMMIT may be ""
set -eu
out=$1
base=$2
shift 2
if [ -z "$base" ]; then
    for program; do
        echo "== $program"
        "$out/$program"
    done
    exit 0
fi

old=$(.ci/base.sh "$out" "$base" bench_cluster bench_clients)
work=$out/bench
rm -rf "$work"
mkdir -p "$work"
mkfifo "$work/to-old" "$work/from-old" "$work/to-new" "$work/from-new"

# What a program prints until it rests (".") goes to a file; fails when the program has ended.
figures() { # DESCRIPTOR FILE
    while read -r line <&"$1"; do
        if [ "$line" = . ]; then return 0; fi
        echo "$line" >>"$2"
    done
    return 1
}

failed() {
    echo "slotscope: this benchmark failed: $*" >&2
    exit 1
}

# Both programs with the same arguments, in turn a piece of work each.
in_turn() { # PROGRAM ARGUMENTS...
    program=$1
    shift
    "$old/$program" --turns "$@" <"$work/to-old" >"$work/from-old" &
    old_pid=$!
    "$out/$program" --turns "$@" <"$work/to-new" >"$work/from-new" &
    new_pid=$!
    exec 3>"$work/to-old" 4<"$work/from-old" 5>"$work/to-new" 6<"$work/from-new"
    old_runs=1 new_runs=1
    while [ $old_runs$new_runs != 00 ]; do
        if [ $old_runs = 1 ]; then
            if figures 4 "$work/old"; then echo >&3; else old_runs=0; fi
        fi
        if [ $new_runs = 1 ]; then
            if figures 6 "$work/new"; then echo >&5; else new_runs=0; fi
        fi
    done
    exec 3>&- 4<&- 5>&- 6<&-
    wait $old_pid || failed "$old/$program" "$@"
    wait $new_pid || failed "$out/$program" "$@"
}

# Several rounds; of each figure the pair with the median ratio.
compare() { # ROUNDS PROGRAM ARGUMENTS...
    rounds=$1
    shift
    : >"$work/old"
    : >"$work/new"
    while [ "$rounds" -gt 0 ]; do
        in_turn "$@"
        rounds=$((rounds - 1))
    done
    awk '
        { name = substr($0, 1, 52); value = substr($0, 53) + 0 }
        FNR == NR { old[name, ++olds[name]] = value; next }
        { new[name, ++news[name]] = value; if (news[name] == 1) names[++count] = name }
        END {
            for (i = 1; i <= count; i++) {
                name = names[i]
                for (k = 1; k <= news[name]; k++) { # sorted by insertion
                    a = old[name, k]; b = new[name, k]
                    for (j = k; j > 1 && b * as[j - 1] < bs[j - 1] * a; j--) { as[j] = as[j - 1]; bs[j] = bs[j - 1] }
                    as[j] = a; bs[j] = b
                }
                k = int((news[name] + 1) / 2)
                printf "%s %10.6g %10.6g %9.2f\n", name, as[k], bs[k], as[k] ? bs[k] / as[k] : 0
            }
        }' "$work/old" "$work/new"
}

printf '%-52s %10s %10s %9s\n' "" "$base" "now" "now/$base"
compare 3 bench_clients
for nodes in 10 100 300; do compare 3 bench_cluster $nodes; done
compare 1 bench_cluster 1000
