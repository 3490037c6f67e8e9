#!/bin/sh
# Stands in for redis-cli (state_freeze.py). Before the call with MIGRATE number PAUSED_MIGRATE, it creates the file `paused`,
# and waits for the file `resume`.
folder=${0%/*}
if [ -z "${PAUSED_MIGRATE-}" ] || [ -e "$folder/resume" ]; then exec "$folder/real-cli" "$@"; fi

# redis-cli reads its standard input only if its arguments have no command. Otherwise, that input belongs to the script.
has_command() {
    while [ $# -gt 0 ]; do
        case $1 in
            -h | -p | -n | -t | -d | -D) shift 2 ;;
            -*) shift ;;
            *) return 0 ;;
        esac
    done
    return 1
}

pause_if_due() {
    case " $1" in *[[:space:]]MIGRATE\ *) ;; *) return ;; esac
    echo >>"$folder/count"
    [ "$(wc -l <"$folder/count")" -eq "$PAUSED_MIGRATE" ] || return
    : >"$folder/paused"
    until [ -e "$folder/resume" ]; do sleep 0.05; done
}

if has_command "$@"; then
    pause_if_due "$*"
    exec "$folder/real-cli" "$@"
fi
input=$(cat)
pause_if_due "$input"
printf '%s\n' "$input" | "$folder/real-cli" "$@"
