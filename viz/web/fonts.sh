#!/bin/sh
# The view's fonts for browsers: the letters of European languages and the signs that the view draws, in one style sheet.
#   viz/web/fonts.sh FILE
set -eu
out=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
letters="U+0020-007E,U+00A0-017F,U+0370-03FF,U+0400-045F,U+2010-2026,U+2030,U+2039-203A,U+20AC,U+2122,U+2190-2193,U+2212,U+2248,U+2260,U+2264-2265,U+2713,U+2717"

# face FAMILY WEIGHT NAME: NAME is the PostScript name of a static font. Without that font, the browser chooses another.
face() {
    file=$(fc-list -f '%{file}\n' ":postscriptname=$3:index=0:variable=false" | sort | head -n 1)
    if [ -z "$file" ]; then
        echo "slotscope: fontconfig knows no font $3, so pages will not embed it" >&2
        return
    fi
    # Code needs no ligatures, which are 40% of its font.
    features=kern,ccmp,mark,mkmk,locl
    [ "$1" = "JetBrains Mono" ] || features=$features,liga,calt
    pyftsubset "$file" --unicodes="$letters" --layout-features="$features" --no-hinting --desubroutinize \
        --flavor=woff2 --output-file="$work/font"
    printf '@font-face{font-family:"%s";font-weight:%s;src:url(data:font/woff2;base64,%s) format("woff2")}\n' "$1" "$2" \
        "$(base64 <"$work/font" | tr -d '\n')"
}

{
    face Inter 400 Inter-Regular
    face Inter 500 Inter-Medium
    face Inter 600 Inter-SemiBold
    face Inter 700 Inter-Bold
    face "JetBrains Mono" 400 JetBrainsMono-Regular
    face "JetBrains Mono" 500 JetBrainsMono-Medium
    face "JetBrains Mono" 600 JetBrainsMono-SemiBold
} >"$out"
