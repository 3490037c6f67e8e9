#!/bin/sh
# `make install` and `make uninstall`: puts the programs and all that belongs to them below a folder, or takes them away.
#   .packaging/install.sh install BUILD        PREFIX=/usr/local: where; DESTDIR=: a folder that stands for / meanwhile
#   .packaging/install.sh uninstall
# If BUILD has no slotscope-view, nothing of the window is installed. STRIP= names the program that removes debug symbols.
# PREFIX/share/slotscope/installed lists all files and the folders that were made for them. Only these are removed, also by a
# later version that has other files.
set -eu
umask 022
task=$1
out=${2:-}
web=build/web # the player is the same for every build
prefix=${PREFIX:-/usr/local}
case $prefix in
\~ | \~/*) prefix=$HOME${prefix#\~} ;; # not every shell does this behind PREFIX=
/*) ;;
*) prefix=$PWD/$prefix ;;
esac
prefix=${prefix%/}
root=${DESTDIR:-}$prefix
share=$root/share
list=share/slotscope/installed
# Debian's zsh looks for what packages bring in another folder than for the rest.
if [ "$prefix" = /usr ]; then zsh=zsh/vendor-completions; else zsh=zsh/site-functions; fi

refuse() {
    echo "slotscope: $*" >&2
    exit 2
}

# --- taking away ---

remove_files() {
    grep -v '/$' "$root/$list" | while IFS= read -r name; do
        [ "$name" = "$list" ] || rm -f -- "$root/$name"
    done
}

# A folder stays when somebody has put files there.
remove_folders() {
    LC_ALL=C sort -r "$root/$list" >"$work/folders" # each folder after those in it
    rm -f -- "$root/$list"
    grep '/$' "$work/folders" | while IFS= read -r name; do
        rmdir -- "$root/$name" 2>/dev/null || echo "$name" >>"$work/kept"
    done
}

# --- putting there; all names are relative to $root ---

make_folder() {
    [ ! -d "$root/$1" ] || return 0
    case $1 in */*) make_folder "${1%/*}" ;; esac
    mkdir -- "$root/$1"
    echo "$1/" >>"$work/list"
}

# put MODE FILE NAME
put() {
    make_folder "${3%/*}"
    install -m "$1" -- "$2" "$root/$3"
    echo "$3" >>"$work/list"
}

# A page speaks of the program as it is called here, and links to the installed scenarios.
# shellcheck disable=SC2016
put_page() {
    sed 's|build/slotscope|slotscope|g; s|](../../scenarios/|](../../../slotscope/scenarios/|g' "docs/$1" >"$work/page"
    put 644 "$work/page" "share/doc/slotscope/$1"
}

put_program() {
    cp -- "$out/$1" "$work/$1"
    if command -v "${STRIP:-strip}" >/dev/null; then "${STRIP:-strip}" "$work/$1"; fi
    put 755 "$work/$1" "bin/$1"
    gzip -9n <"docs/man/$1.1" >"$work/page"
    put 644 "$work/page" "share/man/man1/$1.1.gz"
}

put_window() {
    put_program slotscope-view
    put 644 .packaging/slotscope.desktop share/applications/slotscope.desktop
    put 644 .packaging/slotscope.svg share/icons/hicolor/scalable/apps/slotscope.svg
    put 644 .packaging/slotscope.xml share/mime/packages/slotscope.xml
}

put_all() {
    put_program slotscope
    [ ! -f "$out/slotscope-view" ] || put_window
    # For `page` and `site`; `make web` builds them.
    for file in "$web"/player.* "$web"/site*.* "$web/editor.js" "$web/notices.txt" "$web"/manual/*; do
        [ ! -f "$file" ] || put 644 "$file" "share/slotscope/player/${file#"$web"/}"
    done
    for file in scenarios/*.* scenarios/*/*.*; do put 644 "$file" "share/slotscope/$file"; done
    put 644 lua/api/slotscope.d.lua share/slotscope/lua/slotscope.d.lua
    for page in $(find docs -name '*.md' | sort); do put_page "${page#docs/}"; done
    for file in docs/pictures/*.png docs/pictures/*.gif docs/notices/*.txt; do put 644 "$file" "share/doc/slotscope/${file#docs/}"; done
    # The notices of the player begin with the license and with the notices of the programs.
    if [ -f "$web/notices.txt" ]; then
        cp "$web/notices.txt" "$work/page"
    else
        { cat LICENSE && echo && cat docs/notices/program.txt; } >"$work/page"
    fi
    put 644 "$work/page" share/doc/slotscope/copyright
    put 644 .packaging/slotscope.bash share/bash-completion/completions/slotscope
    put 644 .packaging/slotscope.zsh "share/$zsh/_slotscope"
    echo "$list" >>"$work/list"
    install -m 644 "$work/list" "$root/$list"
}

# --- desktops keep summaries of the file types and programs in the folders that they know ---

is_for_desktop() {
    [ -z "${DESTDIR:-}" ] || return 1 # in a package, dpkg sees to it
    case :${XDG_DATA_DIRS:-/usr/local/share:/usr/share}:${XDG_DATA_HOME:-$HOME/.local/share}: in
    *":$share:"*) return 0 ;;
    *) return 1 ;;
    esac
}

tell_desktop() {
    is_for_desktop || return 0
    if [ -d "$share/mime/packages" ] && command -v update-mime-database >/dev/null; then update-mime-database "$share/mime"; fi
    if [ -d "$share/applications" ] && command -v update-desktop-database >/dev/null; then
        update-desktop-database "$share/applications"
    fi
}

# Summaries of nothing.
remove_summaries() {
    is_for_desktop || return 0
    if rmdir -- "$share/mime/packages" 2>/dev/null; then
        for name in aliases generic-icons globs globs2 icons magic mime.cache subclasses treemagic types version XMLnamespaces; do
            rm -f -- "$share/mime/$name"
        done
        rmdir -- "$share/mime/application" 2>/dev/null || true
    fi
    if [ "$(ls -A "$share/applications" 2>/dev/null)" = mimeinfo.cache ]; then rm -f -- "$share/applications/mimeinfo.cache"; fi
}

report_missing_parts() {
    [ -f "$out/slotscope-view" ] ||
        echo "slotscope: slotscope-view was not built, so \`view\`, \`render\` and \`plot\` will not work; see docs/howto/install.md"
    [ -f "$web/manual/pages.json" ] ||
        echo "slotscope: the player was not built, so \`page\` and \`site\` will not work; to add it, run \`make web\` and install again"
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
case $task in
install)
    [ -f "$out/slotscope" ] || refuse "there is no $out/slotscope; \`make install\` builds and installs it"
    if ! mkdir -p -- "$root" 2>/dev/null || ! [ -w "$root" ]; then
        refuse "$root cannot be written; use sudo, or another folder: make install PREFIX=~/.local"
    fi
    if [ -f "$root/$list" ]; then
        remove_files
        remove_folders
        [ ! -f "$work/kept" ] || cp "$work/kept" "$work/list" # they are still ours
    fi
    put_all
    tell_desktop
    echo "slotscope: installed below $root"
    report_missing_parts
    ;;
uninstall)
    [ -f "$root/$list" ] || refuse "\`make install\` has put nothing below $root; PREFIX=... names another folder"
    remove_files
    tell_desktop
    remove_summaries
    remove_folders
    echo "slotscope: removed from $root"
    ;;
*) refuse "install.sh $task: install or uninstall is wanted" ;;
esac
