#!/bin/sh
# Finds the Debian packages that building and testing need, says which are missing, and installs them with apt-get (through
# sudo when we are not root). Prints nothing when all are there.
#   .ci/packages.sh          what `make run` and `make test` need
#   .ci/packages.sh test     also redis-cli and redis-server, to be compared with (no service is started), pdftotext, redis-py, pytest,
#                              and where there is npm, the libraries of `clients` for Node.js
#   .ci/packages.sh lint     also the linters, and clang's libraries for sanitizers and fuzzing
#   .ci/packages.sh tools    also the linters that Debian lacks, from conda-forge into build/tools
#   .ci/packages.sh addresses  also redis-server and ip
#   .ci/packages.sh compare  also redis-server (its program is in redis-tools; no service is started) and strace
#   .ci/packages.sh clients  also client libraries: redis-cli, redis-py, and ioredis, node-redis and BullMQ from the npm registry
#                              into build/npm
#   .ci/packages.sh machines  also GNU parallel and an ssh server (Debian starts it as a service)
#   .ci/packages.sh web      also emscripten
#   .ci/packages.sh browser  also Chromium
#   .ci/packages.sh bench    also Python and GNU time
#   .ci/packages.sh deb      also what `make deb` needs
#   .ci/packages.sh --fonts  only prints the fonts that the view needs, for the .deb
# Several tasks in one call are installed together.
set -eu
fonts="fonts-inter fonts-jetbrains-mono fonts-dejavu-core fonts-noto-ui-core fonts-wqy-microhei fonts-noto-color-emoji"
want="gcc make pkg-config libsdl2-dev libsdl2-ttf-dev libcairo2-dev libpango1.0-dev liblua5.4-dev lua5.4 liblua5.1-0-dev lua-cjson-dev libcjson-dev liblzf-dev libxxhash-dev libzstd-dev libutf8proc-dev libuv1-dev libcunit1-dev
$fonts"
for task; do
    case $task in
    --fonts)
        echo "$fonts"
        exit 0
        ;;
    test) want="$want redis-tools openssl python3 python3-redis python3-pytest poppler-utils" ;;
    compare) want="$want redis-tools strace" ;;
    addresses) want="$want redis-tools iproute2" ;;
    lint) want="$want clang libclang-rt-dev clang-format clang-tidy cppcheck emscripten mypy node-typescript shellcheck lua-check" ;;
    bench) want="$want python3 time" ;;
    deb) want="$want dpkg-dev" ;;
    browser) want="$want chromium" ;;
    web)
        want="$want clang emscripten fonttools python3-brotli"
        command -v npm >/dev/null 2>&1 || want="$want nodejs npm"
        ;;
    machines) want="$want parallel rsync openssh-client openssh-server netcat-openbsd" ;;
    clients)
        want="$want redis-tools python3-redis iproute2 nftables"
        command -v npm >/dev/null 2>&1 || want="$want nodejs npm" # some have Node.js from elsewhere
        ;;
    esac
done

refuse() {
    echo "slotscope: $*" >&2
    exit 1
}

# The wanted packages that are not installed, each once and after a space. A package may be held, and it may be there for two
# architectures: then there is a status for each.
find_missing() {
    # shellcheck disable=SC2086 # several packages
    dpkg-query -W -f '${Package} ${Status}\n' $want 2>/dev/null | WANT=$want awk '
        / ok installed/ { settled[$1] = 1 }
        END {
            count = split(ENVIRON["WANT"], names)
            for (i = 1; i <= count; i++) if (!settled[names[i]]++) printf " %s", names[i]
        }'
}

install_missing() {
    echo "slotscope: these packages are missing:$missing"
    command -v apt-get >/dev/null 2>&1 ||
        refuse "there is no apt-get here; install them by the means of this system, then \`make programs\` builds"
    sudo=""
    if [ "$(id -u)" != 0 ]; then
        command -v sudo >/dev/null 2>&1 || refuse "run this as root: apt-get install$missing"
        sudo=sudo
    fi
    # One source that does not answer is no reason to stop: another one may have the packages.
    $sudo apt-get update -q -o Acquire::Retries=1 ||
        echo "slotscope: some package lists could not be renewed; going on with those there are"
    # shellcheck disable=SC2086
    $sudo env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends $missing ||
        refuse "apt-get could not install$missing; its messages above say why"
}

missing=$(find_missing)
[ -z "$missing" ] || install_missing
# Libraries for Node.js, in the versions with which virtual nodes have been compared.
npm_libraries() {
    [ -d build/npm/node_modules/bullmq ] ||
        npm install --silent --no-save --no-package-lock --prefix build/npm "$@" ioredis@6.2.0 redis@6.4.0 bullmq@6.7.12
}
linters() {
    [ ! -x build/tools/bin/ruff ] || return 0
    command -v micromamba >/dev/null 2>&1 ||
        refuse "the lints need ruff, actionlint and lua-language-server from conda-forge; install micromamba and try again"
    micromamba create --quiet --yes --prefix "$PWD/build/tools" --channel conda-forge ruff=0.16 actionlint=1.7 lua-language-server=3.17
}
for task; do
    case $task in
    clients) npm_libraries ;;
    test) # a real job queue is one of the tests, where there is npm and its registry answers
        if command -v npm >/dev/null 2>&1; then npm_libraries --fetch-retries=0 --fetch-timeout=10000 || true; fi
        ;;
    tools) linters ;;
    esac
done
