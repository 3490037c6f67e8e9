#!/bin/sh
# `make install` into an empty folder: all that belongs to the programs is there, works from another folder, as another user and
# without the sources, and `make uninstall` leaves nothing behind.
#   tests/e2e/packaging/install.sh BUILD
# shellcheck disable=SC2016,SC2317 # texts for another shell; functions that are called by their name
set -u
out=$1
unset MAKEFLAGS MFLAGS MAKELEVEL DESTDIR PREFIX
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
prefix="$work/a prefix"
suite=install
. tests/e2e/count.sh

# check SENTENCE COMMAND...: the command succeeds
check() {
    sentence=$1
    shift
    checks=$((checks + 1))
    "$@" >"$work/out" 2>&1 || fail "$sentence: $(head -c 300 "$work/out")"
}
# prints TEXT COMMAND...: the command succeeds and prints the text
prints() {
    text=$1
    shift
    checks=$((checks + 1))
    "$@" >"$work/out" 2>&1 || fail "$*: status $?"
    grep -qF -- "$text" "$work/out" || fail "$*: \"$text\" is not in: $(head -c 300 "$work/out")"
}
# As a user who calls it: nobody's rights, another folder, only the installed programs in PATH.
as_user() (
    cd "$work/elsewhere" || exit 1
    PATH=$prefix/bin:/usr/bin:/bin
    HOME=$work/elsewhere
    export PATH HOME
    if [ "$(id -u)" = 0 ]; then setpriv --reuid=65534 --regid=65534 --clear-groups "$@"; else "$@"; fi
)
make_() { make --no-print-directory OUT="$out" "$@"; }

# All cores build, unless the user or a make above says how many jobs there are.
jobs() { make --no-print-directory -n "$@" all | grep -E '^make .*programs$'; }
case $(jobs) in *" -j$(.packaging/cores.sh) "*) ;; *) fail "plain make does not use all cores: $(jobs)" ;; esac
for option in -j1 -j3; do case $(jobs $option) in *" -j"*) fail "make $option is overruled: $(jobs $option)" ;; esac done

mkdir -m 777 "$work/elsewhere"
umask 077 # what a careful administrator has; others must be able to read all the same
check "make install fails" make_ install PREFIX="$prefix"
umask 022

prints "  9   Detecting a crash" as_user slotscope list
for name in 4 04 hash-slots 04-hash-slots 04-hash-slots.lua "Hash slots" scenarios/lessons/04-hash-slots.lua; do
    prints "Hash slots" as_user slotscope run "$name" --until 1s
done
prints "A third of the writes fail" as_user slotscope run full-memory --until 1s
prints "slotscope run copy.lua" as_user slotscope new copy.lua --from add-shards
prints "there is no lesson 99" as_user sh -c '! slotscope run 99'
prints "did you mean 04-hash-slots?" as_user sh -c '! slotscope run hash-slot'
check "run" as_user slotscope run 9 --quiet --trace nine.trace
check "render" as_user slotscope render nine.trace --at 14 -o nine.png --size 640x360
check "render draws no picture" test -s "$work/elsewhere/nine.png"
check "render by number" as_user slotscope render 4 --at 1 -o four.png --size 640x360
prints '"scenario":"04-hash-slots.lua"' as_user slotscope run 4 --until 1s --json -
printf '4\n' >"$work/elsewhere/course.txt"
if [ -f build/web/manual/pages.json ]; then
    prints "site/index.html" as_user slotscope site course.txt -o site --answers
    check "the site lacks the picture of a guide" cmp docs/pictures/lesson-04.png "$work/elsewhere/site/lesson-04.png"
fi
for program in slotscope slotscope-view; do
    check "$program knows the folder of its sources" sh -c '! grep -qF "$1" "$2"' sh "$PWD" "$prefix/bin/$program"
    if available man "the man page of $program"; then
        prints "$program" as_user env MANPATH="$prefix/share/man" man $program
    fi
done
share=$prefix/share
for file in doc/slotscope/copyright doc/slotscope/guide/README.md doc/slotscope/guide/incidents/big-key.md doc/slotscope/reference/lua.md slotscope/lua/slotscope.d.lua slotscope/scenarios/examples/nodes.txt man/man1/slotscope-view.1.gz \
    zsh/site-functions/_slotscope applications/slotscope.desktop icons/hicolor/scalable/apps/slotscope.svg \
    mime/packages/slotscope.xml bash-completion/completions/slotscope; do
    check "$file is missing" test -s "$share/$file"
done

for name in "the Slotscope authors" "Marc Alexander Lehmann" "Valkey contributors"; do
    check "the copyright file lacks $name" grep -q "$name" "$share/doc/slotscope/copyright"
done

# The pages lead only to pages that are there.
grep -IoE '\]\([^)#]+' -r "$share/doc/slotscope" | grep -v '](https://' | while IFS= read -r link; do
    page=${link%%:*}
    [ -e "$(dirname "$page")/${link#*](}" ] || echo "${page##*/} leads to ${link#*](}"
done >"$work/links"
check "pages are missing: $(cat "$work/links")" test ! -s "$work/links"
check "the guide speaks of the sources" sh -c '! grep -rE "build/|make run" "$1"' sh "$share/doc/slotscope/guide"

# completes WORD... "=" COMPLETION...: what bash offers for the last word
if available bash "completion"; then
    cat >"$work/completes" <<'END'
source "$1/share/bash-completion/completions/slotscope"
shift
while [[ $1 != = ]]; do COMP_WORDS+=("$1"); shift; done
shift
COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
_slotscope "${COMP_WORDS[0]}" "${COMP_WORDS[COMP_CWORD]}" "${COMP_WORDS[COMP_CWORD - 1]}"
[[ "${COMPREPLY[*]}" == "$*" ]] || { echo "${COMP_WORDS[*]}: ${COMPREPLY[*]}"; exit 1; }
END
    completes() { check "bash completes wrongly" as_user bash "$work/completes" "$prefix" "$@"; }
    completes slotscope re = render
    completes slotscope run --se = --seed --set
    completes slotscope view --theme "" = dark light contrast
    completes slotscope view --tab ev = events
    completes slotscope run 2 = 2 20 25 21 23 24 22 26 27
    completes slotscope run two = two-in-one-zone
    completes slotscope check nine.t = nine.trace
    completes slotscope-view --lens n = node
fi
if available xmllint "the XML files"; then check "the XML is broken" xmllint --noout .packaging/slotscope.xml .packaging/slotscope.svg; fi
if available desktop-file-validate "the desktop file"; then check "the desktop file" desktop-file-validate .packaging/slotscope.desktop; fi

# A second time over the first; what a user has put there stays when all is removed.
export XDG_DATA_DIRS="$share" # as a folder where desktops look, so that their summaries are made, too
check "make install fails over an older one" make_ install PREFIX="$prefix"
echo mine >"$share/slotscope/scenarios/mine.lua"
check "make uninstall fails" make_ uninstall PREFIX="$prefix"
[ "$(cd "$prefix" && find . | tail -n +2 | tr '\n' ' ')" = "./share ./share/slotscope ./share/slotscope/scenarios ./share/slotscope/scenarios/mine.lua " ] ||
    fail "make uninstall leaves: $(find "$prefix")"
prints "has put nothing below" sh -c '! PREFIX=$1 .packaging/install.sh uninstall' sh "$prefix"

# DESTDIR: for those who make packages
check "DESTDIR" env PREFIX=/usr DESTDIR="$work/stage" .packaging/install.sh install "$out"
check "DESTDIR: no program" test -x "$work/stage/usr/bin/slotscope"
check "DESTDIR: no completion for zsh" test -f "$work/stage/usr/share/zsh/vendor-completions/_slotscope"

# Without the window program, and without the player: a copy of the sources that has no build/web.
mkdir -p "$work/sources/only"
for name in .packaging LICENSE lua scenarios; do ln -s "$PWD/$name" "$work/sources"; done
mkdir "$work/sources/docs" && cp -R docs/README.md docs/man docs/notices docs/pictures "$work/sources/docs"
cp "$out/slotscope" "$work/sources/only"
prefix=$work/small
prints 'so `page` and `site` will not work' sh -c 'cd "$1" && PREFIX=$2 .packaging/install.sh install only' sh "$work/sources" "$prefix"
mv "$work/out" "$work/said"
check "no word about the window" grep -q "slotscope-view was not built" "$work/said"
check "files of the window are installed" test ! -e "$prefix/share/applications" -a ! -e "$prefix/share/man/man1/slotscope-view.1.gz"
prints "Hash slots" as_user slotscope run 4 --until 1s
prints "the browser player is missing" as_user sh -c '! slotscope site course.txt -o site'

verdict "the installed program"
