#!/bin/sh
# `slotscope site`: course files and the output folder. The player is a placeholder here, since `make test` does not build it;
# tests/e2e/web/own_course_test.ts has the real one.
#   tests/e2e/classroom/site.sh BUILD
set -u
suite=site
root=$PWD
. tests/e2e/wants.sh
player=share/slotscope/player
mkdir -p bin $player/manual class/sub scenarios
cp "$program" bin && program=$work/bin/slotscope
ln -s "$root/scenarios" share/slotscope
for file in site-player.js editor.js player.css site.js site-search.js site.css notices.txt; do echo "$file" >$player/$file; done
echo '{"pages":{"exam":{},"04-hash-slots-guide":{"guideOf":"04-hash-slots"}}}' >$player/manual/pages.json

has() { holds "$1 lacks $2" grep -qF -- "$2" "$1"; }
# refused TEXT: the build fails with this one line, and changes nothing.
refused() {
    rm -rf before && cp -RP site before
    wants 2 site class/course.txt -o site
    has err "$1"
    holds "$1: not one line" test "$(wc -l <err)" = 1
    holds "$1: the site has changed" diff -r before site
}
mistake() {
    printf '%b\n' "$1" >class/course.txt
    refused "class/course.txt$2"
}

printf 'title "Größe <b>"\nbeat "Eins."\n' | iconv -f UTF-8 -t UTF-16 >'class/sub/a #1.lua'
echo 'error "the current folder was searched"' >scenarios/04-other.lua
printf '# Übung <i>\nlanguage: de\n-- Notiz\n4\n## A & B\nsub/a #1.lua | <u>\nbig-key\n' >class/good.txt
wants 0 site class/good.txt -o site
for text in '<html lang="de"' '<body lang="en"' '"de">Übung &lt;i&gt;</span></h1>' 'A &amp; B</h2>' '"de">Größe &lt;b&gt;</strong>' \
    '&lt;u&gt;</small>' '"en">Hash slots</strong>' '<meta name="description"'; do has site/index.html "$text"; done
has site/04-hash-slots.html '<html lang="en">'
has site/04-hash-slots.html '<link rel="next" href="a%20%231.html" title="Größe &lt;b&gt;"'
has 'site/a #1.html' '<html lang="de">'
has 'site/a #1.html' 'beat \"Eins.\"'
holds "the last lesson has a next one" test "$(grep -c 'rel="next"' site/big-key.html)" = 0
wants 0 page 'class/sub/a #1.lua' --player ./ --language pt-BR -o page.html
has page.html '<html lang="pt-BR">'
wants 2 page 4 --player ./ --language German -o page.html

# The points are the maximum of `grade`.
cp "$root"/tests/scenarios/hand-ins/*.lua class
printf 'quiz.lua\nstore.lua\n8\n' >class/points.txt
wants 0 site class/points.txt -o points
holds "the points are $(cat err)" test "$(xargs <err)" = \
    'quiz: 6 points store: 2 points 08-primaries-and-replicas: 7 points Total: 15 points'
holds "the output is not the path" test "$(cat out)" = points/index.html
seq 9 >class/points.txt
wants 0 site class/points.txt -o points
holds "a long course has no total" grep -q '^Total' err

# The start page has the teacher's text and the rules. A script keeps its lines and strings, but no comment.
printf '> Due <Friday>\n>\n> 4\nnoted.lua\n' >class/noted.txt
printf -- '-- secret\ncluster { primaries = 3 } --[[ secret\n]]beat--[[secret]]"a -- b"\n  wait "1s" -- secret\n' >class/noted.lua
wants 0 site class/noted.txt -o noted
has noted/index.html '>Due &lt;Friday&gt;</p><p lang="en">4</p></div>'
holds "the script is changed" grep -qF '"\ncluster { primaries = 3 }\nbeat \"a -- b\"\n  wait \"1s\"\n"' noted/noted.html
has points/index.html 'points: the rules'

# Each part has a page, and only the questions in the parts count.
printf '9 to "The first primary to time out"\n9 from "Why did" to "The failover came"\n' >class/parts.txt
wants 0 site class/parts.txt -o parts
holds "the points of the parts are $(cat err)" test "$(xargs <err)" = '09-anatomy-of-a-failover: 1 point Total: 1 point'
has parts/09-anatomy-of-a-failover.html '<link rel="next" href="09-anatomy-of-a-failover-part-2.html"'
has parts/09-anatomy-of-a-failover-part-2.html '<link rel="prev" href="09-anatomy-of-a-failover.html"'

# The same course, as other editors save it.
for encoding in UTF-16 UTF-32; do
    printf '#Übung <i>\r\nLanguage = de\r\n\r\n - Hash slots\302\240\r\n##\tA & B\r\nsub\\a #1|<u>\r\nincidents/big-key.lua' |
        iconv -f UTF-8 -t $encoding >class/course.txt
    wants 0 site class/course.txt -o $encoding
    holds "$encoding gives another site" diff -r site $encoding
done

printf 'beat "One."\nwait "1s"\nerror "late"\n' >class/late.lua
echo 'say "x"' >class/Exam.lua
mistake '# T' ' lists no lesson'
mistake '4\n99' ':2: there is no lesson 99'
mistake '# A title\n4\0\n9' ':2: this line has a NUL byte'
mistake 'Week 1\n4' ':1: there is no lesson "Week 1"; write one a line'
mistake 'zones.lua' ':1: there is no file zones.lua'
mistake '4\n\nhash-slots' ':3: line 1 already lists'
mistake '## A\n## B\n4' ':1: the chapter "A" is empty'
mistake '# A\n# B\n4' ':2: the course already has a title'
mistake '#9\n4' ":1: write a lesson's number without #"
mistake 'language: Deutsch\n4' ':1: "Deutsch" is not a language code'
mistake '4\n9 from "No such beat"' ':2: no beat of the lesson begins with "No such beat"'
echo 'beat "One." beat "Two."' | tee class/two.lua >class/two-part-2.lua
mistake 'two-part-2.lua\ntwo.lua to "One"\ntwo.lua from "Two"' ':3: line 1 already needs the page two-part-2.html'
mistake 'Exam.lua' ':1: the site needs the name Exam.html'
cp class/two.lua class/04-hash-slots-guide.lua
printf '04-hash-slots-guide.lua\n4\n' >class/course.txt
wants 2 site class/course.txt --answers -o site
has err 'the site needs the name 04-hash-slots-guide.html'
mistake 'late.lua' ':1: class/late.lua:3: late'
echo 'beat "One." exercise { "a", question = "Q?", low = 9, high = 2 }' >class/unsolvable.lua
mistake 'unsolvable.lua' ':1: '
echo 'lab { "A" } goal { "Go.", hints = { "a", "b" }, solution = "ls", why = "c", check = function() return true end } error "late"' >class/lab.lua
mistake 'lab.lua' ':1: class/lab.lua:1: late'

echo 'beat "One." exercise { "a", question = "Which file?", answer = "rdb" }' >class/word.lua
echo word.lua >class/course.txt
wants 0 site class/course.txt -o word
holds "a word that is graded as letters gets no warning" grep -q 'letter by letter' err

# The teacher's files and edits stay.
echo 9 >class/course.txt
echo mine | tee site/CNAME >site/09-anatomy-of-a-failover.html
refused "09-anatomy-of-a-failover.html exists, and this command did not write it"
ln -sf CNAME site/09-anatomy-of-a-failover.html
refused "did not write it"
rm site/09-anatomy-of-a-failover.html
echo edit >>site/site.css
refused "site/site.css was changed"
rm site/site.css
echo edit >>site/big-key.html
rm -rf before && cp -R site before
(ulimit -f 8 && "$program" site class/course.txt -o site 2>err)
has err ".html cannot be written"
holds "a failed write has changed the site" diff -r before site
killed=$(sh -c 'echo $$')
mkdir "site/.slotscope.part.$killed" "site/.slotscope.part.$$" && echo page >"site/.slotscope.part.$killed/0"
wants 0 site class/course.txt -o site
holds "the files of a killed run would be published" test ! -e "site/.slotscope.part.$killed"
holds "the files of a running process are removed" rmdir "site/.slotscope.part.$$"
has err "big-key.html is no longer part of the site"
holds "a removed lesson stays" test ! -e site/04-hash-slots.html
holds "an edited page was changed" cmp before/big-key.html site/big-key.html
has site/CNAME mine

# The programming assignment is published as its task page. It has no points and no slides.
echo '{"pages":{"client-assignment":{"only":"course","files":["starter.py"]}}}' >$player/manual/pages.json
echo starter >$player/manual/starter.py
printf 'client\n4\n' >class/course.txt
wants 0 site class/course.txt -o task
holds "the task page or the starter is missing" test -f task/client-assignment.html -a -f task/starter.py
holds "the assignment is played in a page, or has points" test ! -e task/client.html -a "$(grep -c client err)" = 0
has task/index.html 'class="continue" href="client-assignment.html"'
wants 0 run class/course.txt
has out "slotscope serve client -- PROGRAM"
mkdir handed-in
"$program" grade handed-in --course class/course.txt >out 2>err
has out "04-hash-slots.lua: maximum 8"
holds "the assignment is graded as a lesson" test "$(grep -c client out)" = 0
echo 'ask "PING"' >class/changed.lua
mistake 'changed.lua' ":1: changed tests a program"

wants 0 page "$root/tests/viz/folders/sweep/" --allow-secrets --player ./
holds "the page is not named after its folder" test -s sweep.html

verdict "the site of a course file"
