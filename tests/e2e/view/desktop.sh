#!/bin/sh
# The programs on machines that differ from ours: with other fonts or none, without /proc, and built from an archive.
#   tests/e2e/view/desktop.sh BUILD
# shellcheck disable=SC2016,SC2317 # texts for another shell; functions that are called by their name
set -u
suite=desktop
sources=$PWD
. tests/e2e/wants.sh

# --- the version ---

version=$("$sources/.packaging/version.sh")
for each in "$program" "$program-view"; do
    "$each" --version >out
    holds "$each --version prints: $(cat out)" grep -qxE "${each##*/} $version( \\(commit [0-9a-f]{10}\\))?" out
done
wants 0 run 4 --until 1s --json -
holds "a trace names more than the version" grep -qF "\"program\":\"slotscope $version\"" out

# A trace of version 0.1 is still the same run.
wants 0 run "$sources/tests/traces/version-0.1-failover.trace"
holds "the trace of version 0.1 is not reproduced" grep -q "the same run" out

if available git "the commit in --version"; then
    repository() {
        git -C "$1" init --quiet && git -C "$1" add . &&
            git -C "$1" -c user.name=test -c user.email=test@slotscope.invalid -c commit.gpgsign=false commit --quiet -m "$1"
    }
    mkdir -p clone/.packaging outer/archive outer/copy
    cp "$sources/.gitattributes" clone
    # These sources may come from an archive themselves, in which the placeholder has been replaced.
    sed 's/archived=.*/archived='\''$Format:%H$'\''/' "$sources/.packaging/version.sh" >clone/.packaging/version.sh
    chmod +x clone/.packaging/version.sh
    cp -R clone/.packaging outer/copy
    repository clone
    repository outer
    git -C clone archive HEAD | tar -xf - -C outer/archive
    commit=$(git -C clone rev-parse HEAD | cut -c 1-10)
    holds "the commit of a clone" test "$(clone/.packaging/version.sh commit)" = "${commit:-unknown}"
    holds "the commit of an archive" test "$(outer/archive/.packaging/version.sh commit)" = "$commit"
    holds "a copy has the commit of the enclosing repository" test -z "$(outer/copy/.packaging/version.sh commit)"
fi

# --- fonts ---

# draws FOLDER ENDING: a picture with only the fonts of the folder
draws() {
    printf '<fontconfig><dir>%s</dir><cachedir>%s</cachedir></fontconfig>' "$work/$1" "$work/cache" >"$1.conf"
    FONTCONFIG_FILE=$work/$1.conf "$program" render title.lua --at 1ms --size 640x360 -o "$1.$2" 2>err
}
printf 'title "First → é"\ncluster { primaries = 1 }\nwait "1s"\n' >title.lua
mkdir none one
echo "no font" >none/damaged.ttf
ln -s "$(fc-match -f '%{file}' serif)" one
for fonts in one none; do
    for ending in pdf png; do holds "no $ending with the fonts \"$fonts\"" draws $fonts $ending; done
    if [ $fonts = one ]; then holds "a warning in spite of a font" test ! -s err; fi
done
holds "not exactly one warning without fonts: $(cat err)" test "$(grep -c 'knows no font' err) $(grep -c '' err)" = "1 1"
holds "the machine's only font is not used" sh -c '! cmp one.png none.png'
if available pdftotext "a PDF without fonts"; then
    holds "a PDF without fonts has no text" sh -c 'pdftotext none.pdf - | tr -d " " | grep -qF "First->?"'
fi

# --- without /proc: through PATH, a relative path and symbolic links ---

without_proc() {
    unshare --map-root-user --mount sh -c 'mount -t tmpfs none /proc && exec "$@"' sh "$@"
}
# An installed layout is assumed so that any build folder will do.
if without_proc true 2>/dev/null; then
    mkdir -p prefix/bin prefix/share/slotscope links
    cp "$program" "$program-view" prefix/bin
    ln -s "$sources/scenarios" prefix/share/slotscope
    ln -s prefix/bin/slotscope first
    ln -s ../first links/sl
    holds "lessons are not found through PATH" without_proc env PATH="$work/links" sl run 4 --until 1s
    holds "the view or its lessons are not found" without_proc links/sl render 4 --at 1ms --size 640x360 -o four.png
else
    skip "paths without /proc" "unshare cannot create a mount namespace here"
fi

verdict "versions, fonts and paths"
