# Plays a story on real redis-servers; run by compare.sh, in a network namespace and a mount namespace of its own.
#   real.sh WORK STORY
set -eu
export LC_ALL=C
folder=$(mktemp -d "$1/real.XXXXXX")
mount -t tmpfs tmpfs /run
mkdir /run/netns
ip link set lo up
sysctl -qw net.ipv4.ip_forward=1
declare -a pid at id
trap 'for p in "${pid[@]}"; do kill -9 "$p" 2>/dev/null || true; done; rm -rf "$folder"' EXIT

place() { # NODE IP: from now on it is there
    if [ -n "${at[$1]:-}" ]; then ip route del "${at[$1]}/32" dev "v$1" 2>/dev/null || true; fi
    at[$1]=$2
    ip netns exec "h$1" sh -c "ip addr flush dev eth0; ip addr add $2/32 dev eth0; ip route add 10.0.0.254 dev eth0; ip route add default via 10.0.0.254"
    ip route replace "$2/32" dev "v$1"
}
start() { # NODE [IP]
    if [ -n "${2:-}" ]; then place "$1" "$2"; fi
    mkdir -p "$folder/$1"
    (cd "$folder/$1" && exec ip netns exec "h$1" redis-server --port 6379 --cluster-enabled yes --cluster-node-timeout 2000 \
        --protected-mode no --save "" --logfile log) &
    pid[$1]=$!
}
stop() { # NODE
    kill -9 "${pid[$1]}"
    wait "${pid[$1]}" 2>/dev/null || true
    unset "pid[$1]"
}
cli() { # NODE COMMAND...
    local to=${at[$1]}
    shift
    redis-cli -h "$to" "$@"
}
show() {
    local now names=""
    for n in 1 2 3 4 5 6; do names="$names ${id[$n]}"; done
    for n; do
        [ -n "${pid[$n]:-}" ] || continue
        now=$(date +%s%3N)
        echo "n$n $(cli "$n" cluster info | awk -F '[:\r]' '/^cluster_state/ { print $2 }')"
        cli "$n" cluster nodes | awk -v names="$names" -v now="$now" '
            BEGIN { split(names, list, " "); for (i in list) name[list[i]] = "n" i }
            NF { line = "  " name[$1] " " $2 " " $3 " " ($4 == "-" ? "-" : name[$4])
                 if ($5 > 0 && now - $5 > 1500) $8 = "unanswered" # it has a link in some ticks, and in others none
                 for (i = 7; i <= NF; i++) line = line " " $i
                 print line }' | sort
    done
}

for n in 1 2 3 4 5 6; do
    ip netns add "h$n"
    ip link add name "v$n" type veth peer name eth0 netns "h$n"
    ip link set "v$n" up
    ip addr add 10.0.0.254/32 dev "v$n"
    ip netns exec "h$n" sh -c "ip link set lo up; ip link set eth0 up"
    start "$n" "10.0.0.$n"
done
sleep 1
redis-cli --cluster create 10.0.0.{1,2,3,4,5,6}:6379 --cluster-replicas 1 --cluster-yes >&2
sleep 8
for n in 1 2 3 4 5 6; do id[$n]=$(cli "$n" cluster myid); done

while read -r step args; do
    set -f
    # shellcheck disable=SC2086
    set -- $args
    case $step in
    '' | '#'*) ;;
    wait) sleep "$1" ;;
    show) show 1 2 3 4 5 6 ;;
    see) show "$@" ;;
    kill) stop "$1" ;;
    start) start "$@" ;;
    meet) cli "$1" cluster meet "${at[$2]}" 6379 >&2 ;;
    get) cli "$1" get "$2" | head -1 ;;
    config)
        node=$1
        shift
        for word; do shift; if [ "$word" = - ]; then word=; fi; set -- "$@" "$word"; done
        cli "$node" config set "$@" >&2
        ;;
    close)
        port=6379
        if [ "$1" = bus ]; then port=16379; fi
        shift
        for n; do ip rule add to "${at[$n]}" ipproto tcp dport $port blackhole pref "$((1000 + n))"; done
        ;;
    open) for n; do ip rule del pref "$((1000 + n))"; done ;;
    *) echo "no step is called $step" >&2 && exit 1 ;;
    esac
done <"$2"
