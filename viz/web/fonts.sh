#!/bin/sh
# The view's fonts for browsers: the letters of European languages and the signs that the view draws, in one style sheet.
#   viz/web/fonts.sh FILE
set -eu
out=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
sans=/usr/share/fonts/opentype/inter
mono=/usr/share/fonts/truetype/jetbrains-mono
letters="U+0020-007E,U+00A0-017F,U+0370-03FF,U+0400-045F,U+2010-2026,U+2030,U+2039-203A,U+20AC,U+2122,U+2190-2193,U+2212,U+2248,U+2260,U+2264-2265,U+2713,U+2717"

face() { # face FAMILY WEIGHT FILE
    pyftsubset "$3" --unicodes="$letters" --layout-features='kern,liga,calt,ccmp,mark,mkmk,locl' --no-hinting --desubroutinize \
        --flavor=woff2 --output-file="$work/font"
    printf '@font-face{font-family:"%s";font-weight:%s;src:url(data:font/woff2;base64,%s) format("woff2")}\n' "$1" "$2" \
        "$(base64 -w0 <"$work/font")"
}

{
    face Inter 400 "$sans/Inter-Regular.otf"
    face Inter 500 "$sans/Inter-Medium.otf"
    face Inter 600 "$sans/Inter-SemiBold.otf"
    face Inter 700 "$sans/Inter-Bold.otf"
    face "JetBrains Mono" 400 "$mono/JetBrainsMono-Regular.ttf"
    face "JetBrains Mono" 500 "$mono/JetBrainsMono-Medium.ttf"
    face "JetBrains Mono" 600 "$mono/JetBrainsMono-SemiBold.ttf"
} >"$out"
