#!/bin/sh
# Slides, figures and films of `slotscope render` (docs/howto/site.md).
#
# ffmpeg is too large to install for a test. A stand-in checks the pipe, the subtitles and the failures everywhere, and the
# encoded films are checked only where the real program is installed.
#   tests/e2e/view/export.sh BUILD
set -u
suite="export"
root=$PWD
. tests/e2e/wants.sh
available "$program-view" "slides and films" || verdict "slides and films"

says() { holds "$1 lacks \"$2\"" grep -qF -- "$2" "$1"; }
lacks() { holds "$1 has \"$2\"" test -s "$1" -a "$(grep -cE -- "$2" "$1")" = 0; }
# page PDF NUMBER: writes the text of a page to the file `page`, as one line
page() { pdftotext -f "$2" -l "$2" "$1" - | tr -s '\n\f ' ' ' >page; }
has_pages() { holds "$1 does not have $2 pages" test "$(pdfinfo "$1" | awk '/^Pages/ { print $2 }')" = "$2"; }
is_tidy() { holds "$1 has left a file" test -z "$(find . -name '.slotscope.part.*' -o -name 'no.*')"; }

cat >short.lua <<'END'
title "A short lesson"
local c = cluster { primaries = 3, formed = true }
local shop = c:client { name = "shop", rate = 0 }
figure { "cluster", c, shop }
beat "*n1* says: a < b --> c & d, 中文."
predict { "Is the write accepted?", choices = { "Never", "At once" }, answer = 2, why = { "It is.", "*n2* owns the slot." } }
  shop:set("x", "1")
END

# --- slides ---
wants 0 render 13 -o slides.pdf
holds "a correct lesson has warnings" test ! -s err
pdftotext slides.pdf all
holds "the number of slides is not reported" grep -qx "slides.pdf  $(($(tr -cd '\f' <all | wc -c))) slides" out
for text in "Pick moves, in order" "A solution" "1. On n4: mark it IMPORTING" "Answer: TRYAGAIN" "End of lesson 13"; do says all "$text"; done
lacks all "Details|^Next|^Skip|Show me|Try again|Play with this"
holds "a font is not embedded" test "$(pdffonts slides.pdf | awk 'NR > 2 { print $(NF - 4) }' | sort -u)" = yes
holds "a slide has a bitmap" test "$(pdfimages -list slides.pdf | wc -l)" -eq 2

# shapes CODE: counts the different glyphs in a figure that quotes the code, to which a ligature would add one
shapes() {
    printf 'cluster { primaries = 3 } figure { "evidence", { "Signs", text = "%s" } } beat "Signs."\n' "$1" >signs.lua
    "$program" render signs.lua --beat 1 -o signs.svg >/dev/null && grep -c 'id="glyph' signs.svg
}
holds "code is drawn with ligatures" test "$(shapes '- > < = ! : . /')" -eq "$(shapes '- > < = ! : . / ->- -<- != :: ... // --')"

printf 'short.lua\nclient\n' >with-assignment.txt
wants 0 render with-assignment.txt -o with-assignment.pdf

wants 0 render short.lua --size 1280x720 -o short.PDF
has_pages short.PDF 5
pdfinfo short.PDF >about
says about "960 x 540 pts"
says about "A short lesson"
page short.PDF 1
says page "A short lesson"
lacks page "n1"
page short.PDF 2
# PDF 1.4, which is written with cairo 1.18, cannot give a ligature its original text.
if grep -q 'PDF version: *1\.4' about; then arrow='⟶'; else arrow='-->'; fi
says page "n1 says: a < b $arrow c & d, 中文."
page short.PDF 3
says page "Is the write accepted?"
lacks page "owns the slot"
page short.PDF 4
says page "Is the write accepted? n2 owns the slot."
page short.PDF 5
says page "End of the lesson"
wants 0 render short.lua --beat 2 -o two.pdf
has_pages two.pdf 2

formula='N*(N-1)/2 links, so 6*5/2, and 2**7*2**7'
echo "beat '$formula *slots*.'" >formula.lua
wants 0 render formula.lua -o formula.pdf
page formula.pdf 2
wants 0 run formula.lua --story
for file in page out; do holds "$file loses asterisks" grep -qF "$formula slots." "$file"; done

# cairo refuses Unicode's noncharacters, which a key may contain.
printf '%s\n' 'title "Upper \u{FFFF}" beat "From tea to tea\u{FFFF}, \u{FDD0} or \u{10FFFE} inclusive."' >bound.lua
wants 0 render bound.lua -o bound.pdf
page bound.pdf 2
says page "inclusive."

wants 0 run 13 --quiet --trace 13.trace
wants 0 render 13.trace -o trace.pdf
pdftotext trace.pdf recorded
has_pages trace.pdf "$(($(tr -cd '\f' <all | wc -c)))"
lacks recorded "This is a recording"

# --- without beats ---
wants 0 render crash --level 0 --beat end -o unknown.pdf
page unknown.pdf 1
says page "unknown"
lacks page "none|no failover"
wants 0 render crash --from 5 --until 14 -o crash.pdf
page crash.pdf 1
says page "n1 crashes"
pdftotext crash.pdf all
says all "replaces"
lacks all "F10|Paused"
holds "the slot map is a bitmap" test "$(pdfimages -list crash.pdf | wc -l)" -eq 2
printf '%s\n' 'cluster { primaries = 3, formed = true }' 'say "First." say "Second." wait "1s" say "Third." wait "1s"' >said.lua
wants 0 render said.lua -o said.pdf
has_pages said.pdf 5
page said.pdf 3
says page "Second."
wants 0 render said.lua --from 0 -o said.pdf
has_pages said.pdf 3
page said.pdf 2
says page "Second."
wants 0 render said.lua --at 0.5,end -o times.pdf
has_pages times.pdf 2

# Patterns, cells, clips and dashes: below the header, no 16 x 16 px of a slide differ much from those of the image.
for ending in png pdf; do wants 0 render crash --at 11.5 --tab slots --size 1600x900 -o "same.$ending"; done
pdftoppm -r 96 -png -singlefile same.pdf slide
holds "a slide differs from the image of the same moment" python3 "$root/tests/e2e/view/same_picture.py" same.png slide.png 64

# An image that is smaller than the smallest layout shows the whole slide, as it does at a scale that leaves room.
for small in "390x844 1 0.5" "320x240 1 0.5" "1920x1080 4 1.5"; do
    scales=${small#* }
    wants 0 render short.lua --beat 1 --size "${small%% *}" --scale "${scales% *}" -o small.png
    wants 0 render short.lua --beat 1 --size "${small%% *}" --scale "${scales#* }" -o whole.png
    holds "a slide is cropped at size and scale $small" python3 "$root/tests/e2e/view/same_picture.py" small.png whole.png 0
done

# --- figures ---
wants 0 render short.lua -o figure.svg
holds "figures are not numbered" test -s figure-1.svg -a -s figure-2.svg -a ! -e figure-3.svg
wants 0 render crash --at 11.5 --size 640x360 --theme light -o stage.svg
says stage.svg 'viewBox="0 0 640 360"'
says stage.svg "stroke-dasharray"
lacks stage.svg "<image"
holds "a figure is not XML" python3 -c 'import sys, xml.dom.minidom as x; [x.parse(f) for f in sys.argv[1:]]' stage.svg figure-1.svg

# --- endings and options ---
wants 2 render 13 -o no.pptx
says err ".png, .svg, .pdf, .mp4, .webm or .gif"
wants 2 render short.lua --beat 1 -o picture.jpg
says err "the ending chooses the format"
wants 2 render short.lua --beat 1..3 -o beyond.pdf
says err "has 2 beats"
for wrong in "--beat 2..1" "--beat 0..1" "--beat 1.." "--beat 1 --until 2" "--from 2 --until 1" "--from 99" \
    "--at 1 --from 0" "--select n9"; do
    # shellcheck disable=SC2086 # several arguments
    wants 2 render short.lua $wrong -o no.pdf
done
wants 2 render short.lua --at 1 -o no.mp4
wants 2 render crash --until 10h -o no.mp4
says err "at most 30 min"
echo 'beat "One." error "broken"' >broken.lua
echo 'beat "One." challenge { "x", "Try.", solution = "a", moves = { { "Move", function() error "unsolved" end } },
  judge = function() return "Done.", true end }' >solution.lua
for ending in pdf mp4; do
    wants 2 render solution.lua -o "no.$ending"
    says err "unsolved"
    wants 2 render broken.lua -o "no.$ending"
    says err "broken"
done
wants 2 render crash --at end --select n99 -o no.png
says err "the run has 6 nodes"
echo 'cluster { formed = true }:client { rate = 1 } wait "1ms"' >early.lua
wants 0 run early.lua --quiet --trace early.trace
wants 2 plot early.trace -o no.png
says err "before a client workload has completed"
is_tidy "a refused export"

# --- films, through a stand-in that writes the number of bytes that it has read ---
mkdir bin empty
cat >bin/ffmpeg <<'END'
#!/bin/sh
for last; do :; done
echo part >"${last#file:}"
case $(cat "${0%/*}/mode") in
fails) echo "Unknown encoder 'libx264'" >&2 && exit 1 ;;
truncates) cat >/dev/null && echo "Error writing trailer: No space left on device" >&2 ;;
warns) cat >/dev/null && echo "ffmpeg: libtinfo.so.6: no version information available" >&2 ;;
interrupts) head -c 1000 >/dev/null && kill -TERM "$PPID" && exec cat >/dev/null ;;
*) wc -c >"${last#file:}" ;;
esac
END
chmod +x bin/ffmpeg
real_path=$PATH
PATH=$work/bin:$PATH

echo works >bin/mode
# shellcheck disable=SC2016 # the name must not be expanded
name='-a b;$(x):'
wants 0 render short.lua --size 320x240 -o "$name.mp4"
cp "./$name.vtt" short.vtt
seconds=$(awk 'NR == 1 { print $(NF - 1) }' out)
frames=$(($(cat "./$name.mp4") / (320 * 240 * 4)))
holds "$frames frames for $seconds s: still frames are sent again" awk "BEGIN { exit !($frames > 25 && $frames < $seconds * 25 / 2) }"
says short.vtt "n1 says: a &lt; b --&gt; c &amp; d, 中文."
says short.vtt "2. At once"
says short.vtt "Answer: At once"
# shellcheck disable=SC2016 # a program of awk
holds "the cues do not cover the film in order" awk -v total="$seconds" '
    function ms(time, part) { split(time, part, /[:.]/); return (part[2] * 60 + part[3]) * 1000 + part[4] }
    NR == 1 && !/^WEBVTT/ { exit 1 }
    / --> / { if (ms($1) != end + 0 || ms($3) <= ms($1)) exit 1; end = ms($3) }
    END { if (end != int(total * 1000 + 0.5)) exit 1 }' short.vtt
wants 0 render crash --beat 2 --size 320x240 -o episode.webm
says episode.vtt "n1 crashes"
wants 0 render crash --from 4.8 --until 5.4 --size 320x240 -o crash.webm
says crash.vtt "n1 crashes"
says crash.vtt "00:00:00.200 -->"

echo warns >bin/mode
echo 'beat "One." challenge { "x", "Try.", solution = "a", moves = { { "Move", function() expect(false, "moved") end } },
  judge = function() return "Lost.", false end }' >loses.lua
for ending in pdf mp4; do
    wants 0 render loses.lua --beat 2 --size 320x240 -o "loses.$ending"
    says err "beat 2: the solution does not win: Lost."
    says err "beat 2: an expectation fails in the try: moved"
    holds "a warning is repeated" test "$(wc -l <err)" -eq 2
done

echo WEBVTT >crash.vtt
wants 2 render crash --until 0.1 -o crash.gif
says err "this command did not write it"
echo old >old.mp4
echo fails >bin/mode
wants 2 render short.lua --size 320x240 -o old.mp4
says err "ffmpeg could not write old.mp4: Unknown encoder"
says err ".webm one with libvpx"
echo truncates >bin/mode
wants 2 render short.lua --beat 1 --size 320x240 -o old.mp4
says err "No space left"
echo interrupts >bin/mode
wants 143 render short.lua --size 320x240 -o old.mp4
holds "a failed film has replaced a file" test "$(cat old.mp4)" = old -a ! -e old.vtt
env PATH="$work/empty" "$program" render short.lua -o no.gif 2>err
holds "a missing ffmpeg is not one sentence and status 2" test $? = 2 -a "$(wc -l <err)" -eq 1
says err "needs ffmpeg"
is_tidy "a failed film"
PATH=$real_path

available ffprobe "films encoded by ffmpeg" || verdict "slides and films"

# --- films, encoded ---
for film in mp4:h264,320,240,yuv420p webm:vp9,320,240,yuv420p gif:gif,321,241; do
    file=real.${film%:*}
    wants 0 render short.lua --beat 1 --size 321x241 -o "$file"
    seconds=$(awk 'NR == 1 { print $2 }' out)
    ffprobe -v error -show_entries stream=codec_name,width,height,pix_fmt:format=duration -of csv=p=0 "$file" >about
    says about "${film#*:}"
    holds "$file does not last $seconds s" awk "END { exit !((\$1 - $seconds) ^ 2 < 0.05 ^ 2) }" about
    cp "$file" whole
    (ulimit -f $((($(wc -c <whole) - 1) / 1024)) && "$program" render short.lua --beat 1 --size 321x241 -o "$file") >out 2>err
    holds "a truncated $file does not give status 2" test $? = 2
    holds "a truncated film has replaced $file" cmp whole "$file"
done
holds "the index of the MP4 is not at its start" test "$(grep -aoE 'moov|mdat' real.mp4 | head -n 1)" = moov
verdict "slides and films"
