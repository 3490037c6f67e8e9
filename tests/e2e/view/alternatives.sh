#!/bin/sh
# The text alternatives of a figure in the terminal, in SVG and in PDF, and sentences enlarged for a projector.
#   tests/e2e/view/alternatives.sh BUILD
set -u
suite=alternatives
. tests/e2e/wants.sh

cat >cart.lua <<'END'
title "A cart"
local c = cluster { primaries = 3, replicas = 1, formed = true }
local shop = c:client { name = "shop", rate = 0 }
figure { "cluster", c, shop, title = "Tea & <cups>" }
beat "The shop stores a cart."
  shop:call "SET cart:mia 2"
predict { "Which primary crashes?", choices = { "80 ms", "None" }, answer = 1, why = { "Yes.", "No." } }
  c.n2:kill()
beat "Nothing has changed."
END
request='shop sends "SET cart:mia 2" to n1\.'
one_line() { tr -s '\n ' '  '; }

wants 0 run cart.lua --story --trace cart.trace
one_line <out >story
holds "the text lacks the request after its sentence" grep -q "stores a cart\. Figure: .*$request.*Predict:" story
holds "the text does not describe the crash after the answer" grep -q 'Answer: .* Figure: .*n2 is down' story
holds "the text reveals the crash before the answer" test -z "$(sed 's/Answer:.*//' story | grep 'is down')"
holds "the text repeats an unchanged figure" test -z "$(grep 'Nothing has changed\. Figure' story)"
wants 0 run 23 --story
one_line <out >retries
holds "a lost reply is not described after its write, and as the client sees it" \
    grep -q 'n1 now has mugs = 499\. n1 sends a reply to shop, but[^.]*\. shop has no reply from n1' retries
holds "a new timeline lacks a request that the last one also had" \
    grep -q 'The sale is never counted\. Figure: .\{0,150\}shop sends "SET {mugs}:17 1 NX" to n1\. n1 now has' retries
wants 0 run cart.trace --story
one_line <out >stored
holds "the text of a stored lesson lacks the request" grep -q "$request" stored
printf '# Carts\n## One\ncart.lua from "The shop" to "The shop"\n' >course.txt
wants 0 run course.txt
one_line <out >course
holds "the text of a course lacks the request" grep -q "$request" course
holds "the text of a part describes a later beat" test -z "$(grep 'is down' course)"

cat >replies.lua <<'END'
local c = cluster { primaries = 3, formed = true }
figure { "evidence", { c.n1, "ECHO first" } }
beat "One."
figure { "evidence", { c.n1, "ECHO second" } }
beat "Two."
figure { "evidence", { c.n1, "ECHO third" } }
beat "Three."
END
printf 'replies.lua from "Two" to "Two"\n' >course.txt
wants 0 run course.txt
holds "a part lacks its own evidence" grep -q second out
holds "a part has the evidence of another beat" test -z "$(grep 'first\|third' out)"

wants 0 render cart.lua --beat 1 -o cart.svg
python3 -c 'import xml.etree.ElementTree as tree
root = tree.parse("cart.svg").getroot()
print(root.get("role"), root[0].tag, root[0].text)' >title
holds "the SVG is no image with a title" grep -q '^img .*}title .*Tea & <cups>' title
holds "the title of the SVG lacks the request" grep -q "$request" title

wants 0 render cart.lua -o cart.pdf
if command -v pdfinfo >/dev/null; then
    pdfinfo -struct-text cart.pdf | one_line >structure
    holds "a slide lacks its heading, figure and sentence" grep -q "H1 .*A cart.*Figure .*0.5460.*P .*The shop stores a cart" structure
    holds "the description is in the text of a slide" test -z "$(pdftotext cart.pdf - | grep 'shop sends')"
    holds "the number of a choice runs into its text" grep -q '1 80 ms 2 None' structure
else
    skip "pdfinfo is not installed"
fi
if command -v qpdf >/dev/null; then
    holds "the PDF is damaged" qpdf --no-warn cart.pdf copy.pdf
    qpdf --json cart.pdf | sed -n 's/\\"/"/g; /"\/Alt"/p' >figures
    holds "not each of the four slides has an alternative text" test "$(wc -l <figures)" = 4
    holds "the first alternative text lacks the request" test -n "$(head -1 figures | grep "Tea & <cups>.*$request")"
    holds "the crash is not described from the answer on" test "$(grep -n 'n2 is down' figures | cut -c1 | one_line)" = "3 4 "
else
    skip "qpdf is not installed"
fi

# Prints the height of a word on the first page.
height_of() { pdftotext -bbox "$1" - | awk -F'"' -v word=">$2<" 'index($0, word) { print int($8 - $4); exit }'; }
echo 'local c = cluster { primaries = 3, replicas = 1, formed = true } wait "1s"' >plain.lua
for case in "cart.lua stores" "plain.lua share"; do
    wants 0 render "${case% *}" --beat 1 -o usual.pdf
    wants 0 render "${case% *}" --beat 1 --scale 1.5 -o large.pdf
    holds "--scale 1.5 gives a warning for ${case% *}" test ! -s err
    command -v pdftotext >/dev/null || continue
    usual=$(height_of usual.pdf "${case#* }") large=$(height_of large.pdf "${case#* }")
    holds "--scale 1.5 makes $usual points $large in ${case% *}" test "$usual" -gt 10 -a $((large * 10)) -ge $((usual * 14))
done
verdict "alternatives"
