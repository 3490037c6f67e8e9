#!/bin/sh
# A sweep on two hosts with GNU parallel over ssh, as docs/howto/sweeps.md shows it. Both hosts are this machine: two sshd of ours on
# loopback, with keys and home folders of their own, which go away.
#   tests/e2e/sweeps/machines.sh BUILD
set -eu
program=$PWD/$1/slotscope
work=$(mktemp -d)
servers=""
finish() {
    for pid in $servers; do kill "$pid" 2>/dev/null || true; done
    rm -rf "$work"
}
trap finish EXIT
mkdir "$work/one" "$work/two" "$work/bin" "$work/here"
ln -s "$program" "$work/bin/slotscope"
cp scenarios/drills/outage.lua "$work/here/my.lua"

ssh-keygen -q -t ed25519 -N "" -f "$work/host"
ssh-keygen -q -t ed25519 -N "" -f "$work/user"
: >"$work/known"
port=20022
for name in one two; do
    while nc -z 127.0.0.1 "$port" 2>/dev/null; do port=$((port + 1)); done
    cat >"$work/$name/sshd.conf" <<END
ListenAddress 127.0.0.1
Port $port
HostKey $work/host
PidFile $work/$name/pid
AuthorizedKeysFile $work/user.pub
PasswordAuthentication no
UsePAM no
StrictModes no
SetEnv PATH=$work/bin:/usr/bin:/bin HOME=$work/$name
ForceCommand cd $work/$name && eval "\$SSH_ORIGINAL_COMMAND"
END
    [ "$(id -u)" != 0 ] || mkdir -p /run/sshd
    "$(command -v sshd || echo /usr/sbin/sshd)" -D -f "$work/$name/sshd.conf" -E "$work/$name/log" &
    servers="$servers $!"
    printf 'Host %s\n  HostName 127.0.0.1\n  Port %s\n  IdentityFile %s\n  UserKnownHostsFile %s\n  StrictHostKeyChecking accept-new\n  LogLevel ERROR\n' \
        "$name" "$port" "$work/user" "$work/known" >>"$work/ssh.conf"
    port=$((port + 1))
done
sleep 1

cd "$work/here"
"$program" sweep my.lua --seeds 1..60 -o alone >/dev/null
parallel --will-cite --ssh "ssh -F $work/ssh.conf" --sshlogin one,two --wd sweep --basefile my.lua --return 'part{}' \
    slotscope sweep my.lua --seeds 1..60 --shard '{}/4' -o 'part{}' '>/dev/null' ::: 1 2 3 4
"$program" merge part1 part2 part3 part4 -o whole --complete >/dev/null
diff -r alone whole
hosts=$(grep -c "Accepted publickey" ../one/log ../two/log | grep -vc ":0$")
[ "$hosts" = 2 ] || { echo "machines: only $hosts of 2 hosts were asked"; exit 1; }
echo "machines: four parts of a sweep on two hosts give the same bytes as one"
