#!/bin/sh
# `slotscope grade` and `slotscope exam`: the files of a class, an autograder in its container, recorded exams.
#   tests/e2e/classroom/grade.sh BUILD
set -u
suite=grade
exams=$PWD/tests/scenarios/exams
root=$PWD
build=$1
. tests/e2e/wants.sh

cat >quiz.lua <<'END'
title "A quiz"
predict { "Who *wins*?", choices = { "n1", "n2" }, answer = 2 }
exercise { "answers", question = "Two letters?", answer = "yn", why = { "first", "second" } }
exercise { "lost", question = "How many?", low = 30, high = 35, why = "A third." }
END

# As people bring it: semicolons, quotes, the same name twice, a formula, other scripts, an empty cell.
printf 'Name;answers;lost\r\nAnna M\303\274ller;yn;33\r\nAnna M\303\274ller;"y, y";99\r\n=1+1;nn;\r\n\345\274\240\344\274\237;yn;33\r\n' >class.csv
wants 0 grade quiz.lua --answers class.csv
holds "no mark for Anna" grep -q '^Anna Müller;2;1;3;3;' marks/marks.csv
holds "no half mark" grep -q '^Anna Müller;1;0;1;3;' marks/marks.csv
holds "a formula is left" grep -q "^\"'=1+1\";1;0;1;3;" marks/marks.csv
holds "another script is lost" grep -q '^张伟;2;1;3;3;' marks/marks.csv
holds "no reason for the student" grep -q '^  2. second$' "marks/Anna Müller (2)/marks.txt"
holds "the right answer is told to who may try again" test "$(grep -c 'second\|30 to 35' "marks/Anna Müller (2)/results.json")" = 0
holds "no score" grep -q '"score":	1,' "marks/Anna Müller (2)/results.json"

# A revised lesson grades a table of version 1.0 with the keys of that version.
cat >12-healing-epochs-factions.lua <<'END'
beat "A sentence."
predict { "Is it new?", name = "fresh", choices = { "Yes", "No" }, answer = 1 }
exercise { "count", question = "How many?", answer = 7 }
END
for row in 'fresh,count:a,7:2 of 2:0' 'order,recover:dbecfa,cab:7 of 7:1' 'recover:Shut down the south > 1 > 2:1 of 1:1' \
    'lost,recover:1-2,bac:0 of 2:1' 'Response 1:dbecfa:6 of 6:1'; do
    IFS=: read -r headings cells points notices <<END
$row
END
    printf 'name,%s\nAnna,%s\n' "$headings" "$cells" >editions.csv
    wants 0 grade 12-healing-epochs-factions.lua --answers editions.csv -o editions
    holds "$headings: not $points" grep -q "$points" editions/Anna/marks.txt
    holds "$headings: not $notices notices" test "$(cat out err | grep -c 'version 1.0')" = "$notices"
done
printf 'name,prediction 2\nAnna,All six nodes\n' >reworded.csv
wants 0 grade 15 --answers reworded.csv -o reworded
holds "the earlier wording of a choice is not graded" grep -q '1 of 1' reworded/Anna/marks.txt
for row in bca:0 bc:1; do # lesson 11 had two predictions, and has three
    printf 'name,predictions\nAnna,%s\n' "${row%:*}" >letters.csv
    wants 0 grade 11 --answers letters.csv -o letters
    holds "$row: the wrong version" test "$(cat out err | grep -c 'version 1.0')" = "${row#*:}"
done
printf 'name,prediction 3,most\nAnna,a,1200\n' >numbered.csv
wants 2 grade 11 --answers numbered.csv -o numbered
holds "the names of the questions are missing" grep -q 'one of most, prediction 1, stock, short' err

# The same in UTF-16, with a mark and tabs.
printf 'Name\tanswers\tlost\nAnna M\303\274ller\tyn\t33\n' | iconv -f UTF-8 -t UTF-16 >wide.csv
wants 0 grade quiz.lua --answers wide.csv -o wide
holds "UTF-16 is not read" grep -q '^Anna Müller	2	1	3	3' wide/marks.csv

# A table that mixes two encodings is refused, because either would garble a name.
printf 'Zo\353,yn,33\nAnna M\303\274ller,yn,33\n' >mixed.csv
wants 2 grade quiz.lua --answers mixed.csv -o mixed
holds "two encodings are mixed" grep -q '^slotscope: mixed.csv:1: the encoding of this line is not UTF-8' err

# A mistake concerns its line alone.
printf 'Anna,yn,33\nBen,yx,33\nCleo,yn,many\nDora,yn,33\n' >class.csv
wants 2 grade quiz.lua --answers class.csv -o some
holds "no line and remedy" grep -q '^slotscope: class.csv:2: Ben: answers=yx: expected 2 answers, each y or n, or - for a blank$' err
holds "the other answer of Ben is lost" grep -q '^Ben,0,1,1,3,' some/marks.csv
holds "Dora's marks are lost" grep -q '^Dora,2,1,3,3,' some/marks.csv
printf 'name,answrs\nAnna,yn\n' >class.csv
wants 2 grade quiz.lua --answers class.csv -o none
holds "no hint" grep -q 'did you mean "answers"?$' err
holds "marks without a column" test ! -e none
printf 'name,predictions,Who wins?\nAnna,b,n2\n' >class.csv
wants 0 grade quiz.lua --answers class.csv -o guessed
holds "a prediction is not marked" grep -q '^Anna,1,1,1,' guessed/marks.csv
wants 2 grade quiz.lua --answers missing.csv
wants 2 grade
printf 'name,answers,How many were gone?\nAnna,yn,33\n' >class.csv
wants 2 grade quiz.lua --answers class.csv -o partly
holds "a column is dropped silently" grep -q 'column 3, "How many were gone?", is not graded' err
holds "the other column is not graded" grep -q '^Anna,33,2,2,2,' partly/marks.csv
printf 'PK\003\004\024\000' >class.xlsx
wants 2 grade quiz.lua --answers class.xlsx
holds "no remedy for a workbook" grep -q 'save the sheet as CSV' err

# Grades are never replaced by a run that grades nobody, and no other file is replaced at all.
cp marks/marks.csv before.csv
wants 2 grade 10
holds "no remedy without --answers" grep -q 'slotscope grade 10 --answers class.csv' err
wants 2 grade quiz.lua class.csv
wants 2 grade missing.txt
printf 'name,answers\nAnna,\n' >class.csv
wants 2 grade quiz.lua --answers class.csv
wants 2 grade quiz.lua --answers before.csv
holds "the grades of the class were replaced" cmp before.csv marks/marks.csv
printf 'name,answers\nAnna,yn\n' >class.csv
mkdir -p mine/Anna
cp class.csv mine/marks.csv
wants 2 grade quiz.lua --answers mine/marks.csv -o mine
wants 2 grade quiz.lua --answers class.csv -o mine
holds "a teacher's table was replaced" cmp class.csv mine/marks.csv
rm mine/marks.csv
echo 'my notes' >mine/Anna/marks.txt
wants 2 grade quiz.lua --answers class.csv -o mine
holds "half of a folder was written" test ! -e mine/marks.csv
mv mine/Anna/marks.txt mine/Anna/notes.txt
wants 0 grade quiz.lua --answers class.csv -o mine
wants 0 grade quiz.lua --answers class.csv -o mine
wants 2 grade --zip quiz.lua -o quiz.lua

# A scenario that computes its keys only when there is an answer has the same keys for everyone.
cat >lazy.lua <<'END'
local moved, letters = 0, "??"
if setting("grow", 0) > 0 then moved = 2731 end
if setting("answers", "") ~= "" then letters = "yn" end
exercise { "grow", question = "How many?", low = moved - 5, high = moved + 5 }
local tried = exercise { "answers", question = "Which?", answer = letters } ~= nil
exercise { "last", question = "And then?", answer = tried and 7 or 0 }
END
printf 'name,grow,answers,last\nAnna,"2,731",yn,7\nBen,0,yy,0\nCleo,,,7\n' >class.csv
wants 0 grade lazy.lua --answers class.csv -o lazy
holds "a key depends on the answers" test "$(cut -d, -f1-5 lazy/marks.csv | tr '\n' ' ')" = \
    "name,grow,answers,last,points Anna,1,2,1,4 Ben,0,1,0,1 Cleo,0,0,1,1 "
echo 'exercise { "grow", question = "?", answer = setting("grow", 0) == 2731 and 2731 or 1 }' >moving.lua
wants 2 grade moving.lua --answers class.csv -o moving
holds "a key that follows the answer is not refused" grep -q 'answer key of "grow" depends' err
holds "grades from such a key" test ! -e moving

# Two exercises of one name have their own points.
printf 'exercise { "n", question = "First?", answer = 1 }\nexercise { "n", question = "Second?", answer = 2 }\n' >twice.lua
printf 'name,First?,Second?\nAnna,2,2\n' >class.csv
wants 0 grade twice.lua --answers class.csv -o twice
holds "exercises of one name are confused" grep -q '^Anna,0,1,1,2,' twice/marks.csv

echo 'exercise { "promise", question = "Which guarantee?", answer = { "read your writes", "RYW" } }' >synonyms.lua
printf 'student,promise\nA,Read-your-writes\nB,ryw\nC,RW\n' >synonyms.csv
wants 0 grade synonyms.lua --answers synonyms.csv -o synonyms
holds "a synonym is graded wrongly" test "$(sed 1d synonyms/marks.csv | cut -d, -f1,2 | xargs)" = "A,1 B,1 C,0"
printf 'name,n\nAnna,2\n' >class.csv
wants 2 grade twice.lua --answers class.csv -o unsolvable
holds "one column for two different keys is accepted" grep -q 'no answer can solve both' err
wants 2 grade --zip twice.lua -o unsolvable
echo 'exercise { "n", question = "How many?", low = 10, high = 1 }' >empty.lua
wants 2 grade empty.lua --answers class.csv -o unsolvable
holds "an empty range is accepted" grep -q 'low is greater than high' err
holds "grades for an unsolvable exercise" test ! -e unsolvable

# A blank costs its own point, and leaves the maximum as it is. A knob's column may have its label.
cat >blanks.lua <<'END'
beat "A sentence."
predict { "First?", choices = { "n1", "n2" }, answer = 2, why = { "It is down.", "It runs." } }
predict { "Second?", choices = { "n1", "n2" }, answer = 1 }
exercise { "two", question = "Which?", answer = "yn" }
knob { "time", "Find it.", label = "Failover time", start = 1, from = 1, to = 9, solution = 5, run = function(v) return "Done.", v == 5 end }
END
printf 'name,predictions,two,Failover time\nAnna,21,yn,5\nBen,?a,y,1\nCleo,b-,-n,\n' >class.csv
wants 0 grade blanks.lua --answers class.csv -o blanks
holds "blanks or knobs are graded wrongly" test "$(sed 1d blanks/marks.csv | cut -d, -f1-7 | tr '\n' ' ')" = \
    "Anna,2,1,1,1,5,5 Ben,1,0,1,0,2,5 Cleo,1,1,0,0,2,5 "
holds "a short answer is not noted" grep -q '^Ben.*only 1 of 2' blanks/marks.csv
printf 'name,predictions,First?\nAnna,b,n1\n' >class.csv
wants 2 grade blanks.lua --answers class.csv -o conflict
holds "two different answers are not reported" grep -q 'prediction 1 has two answers, b and n1' err
holds "a missing letter costs the other predictions" grep -q '^Anna,1,0,1,2,' conflict/marks.csv
printf 'name,time,First?\nAnna,5,n1\n' >class.csv
wants 0 grade blanks.lua --answers class.csv -o ambiguous
holds "a knob's column is ignored silently" grep -q 'to grade it, head it "Find it."' out
holds "a wrong prediction is not explained" grep -q 'It is down' ambiguous/Anna/marks.txt

# A guessed type is reported, but not in the JSON on standard output.
printf 'exercise { "a", question = "?", answer = "MOVED" }\nexercise { "b", question = "?", answer = "rdb" }\n' >guess.lua
mkdir guess.in
wants 0 grade guess.lua --hand-in guess.in
holds "a guessed type is not reported" test "$(grep -c '"a" is graded as one word\|"b" is graded letter by letter' err)" = 2
holds "the results are no JSON" python3 -c 'import json; json.load(open("out"))'

# The kinds of exercise that the lessons below lack.
mkdir kinds
cat >kinds/kinds.lua <<'END'
beat "A sentence."
exercise { "outage", question = "How long?", low = duration "6s", high = duration "9.5s" }
exercise { "pause", question = "And exactly?", answer = duration "250ms" }
exercise { "order", question = "In which order?", answer = "cab", cards = { "First", "Second", "Third" },
  choices = { { "a", "FAIL" }, { "b", "Election" }, { "c", "PFAIL" } } }
exercise { "redirect", question = "Which is permanent?", type = "choice", choices = { "ASK", "MOVED" }, answer = 2 }
exercise { "steps", question = "Sort them.", type = "order", choices = { "Elect", "Detect" }, answer = "ba" }
exercise { "word", question = "And the other?", answer = "ASK" }
END
holds "durations or an order are graded inconsistently" python3 "$root/tests/e2e/classroom/exercises.py" "$program" kinds

# THOROUGH=1 checks all lessons.
set --
[ -n "${THOROUGH:-}" ] || set -- --only 06-the-mesh-and-the-rumour 11-split-brain 12-healing-epochs-factions 20-hash-tags-and-limits
checks=$((checks + 1))
python3 "$root/tests/e2e/classroom/exercises.py" "$program" "$root/scenarios" "$@" || fail "run, grade and the autograder disagree"

# The container's part: the archive in source, the student's files in submission, the marks in results.
wants 0 grade --zip quiz.lua -o autograder.zip
container() {
    rm -rf box
    mkdir -p box/source box/submission box/results
    (cd box/source && python3 -m zipfile -e ../../autograder.zip . && sh setup.sh) >/dev/null
    cp box/source/run_autograder box/
    chmod +x box/run_autograder
}
score() { # of what lies in submission
    (cd box && env -i PATH=/bin:/usr/bin ./run_autograder) >/dev/null 2>&1
    python3 -c 'import json, sys
results = json.load(open(sys.argv[1]))
tests = results["tests"]
assert results["score"] == sum(test["score"] for test in tests)
assert all(0 <= test["score"] <= test["max_score"] and test["visibility"] == "after_published" for test in tests)
print("%g of %g" % (results["score"], sum(test["max_score"] for test in tests)))' box/results/results.json
    rm -f box/submission/* box/results/*
}
container
printf 'answers = yn\nlost: 33\n' >box/submission/answers.txt
holds "a right answer" test "$(score)" = "3 of 3"
printf 'my answers\r\n--set answers=yy\r\n' >box/submission/work.txt
holds "a half-right answer" test "$(score)" = "1 of 3"
holds "an empty folder" test "$(score)" = "0 of 3"

# Exams: played again, with the same marks in every form.
wants 0 exam "$exams/careful.txt"
holds "no points" grep -q '^Points: 93 of 100, passed$' out
wants 1 exam "$exams/hasty.txt"
cp "$exams"/careful.txt "$exams"/hasty.txt .
wants 0 grade careful.txt hasty.txt --rules 1 -o exams
holds "the earlier rules are accepted silently" grep -q '2 exams under rules 1' out
holds "the marks of exams" test "$(cut -d, -f1,2 exams/marks.csv | tr '\n' ' ')" = "student,3 a.m. careful,93 hasty,36 "
wants 2 grade careful.txt hasty.txt --seed 107 --rules 1 -o exams
holds "an exam of another night counts" grep -q '^hasty,0,0,100,' exams/marks.csv
wants 0 grade --zip --seed 107 --rules 1 -o autograder.zip
python3 -m zipfile -e autograder.zip unpacked
for name in "Lesser General Public License" PUC-Rio "cJSON contributors" libuv "Marc Alexander Lehmann" "Valkey contributors"; do
    holds "the notices of the archive lack $name" grep -q "$name" unpacked/NOTICES.txt
done
container
cp careful.txt box/submission/
printf 'seed 1\n' >box/submission/a-practice.txt
holds "an exam in the container" test "$(score)" = "93 of 100"
wants 2 exam quiz.lua
printf 'redis-cli -h n2\ncluster nodes\ncause b\nrepair PING\n' | "$program" exam --seed 3 --rules 1 -o cli.txt --trace night.trace >out 2>err
holds "commands of Redis are not recorded as lines of the exam" test "$(tr '\n' ';' <cli.txt)" = 'seed 3;nodes n2;cause 2;repair c.n2:call "PING";'
holds "the debriefing names no repair" grep -qF 'c.n4:firewall { bus = "open" }' out
wants 1 explain night.trace
printf 'info n1\ncause 2\n' | "$program" exam --seed 3 --rules 1 -o record.txt >out 2>err
holds "nothing is recorded" test "$(tr '\n' ' ' <record.txt)" = "seed 3 info n1 cause 2 "
wants 2 exam record.txt -o record.txt

# Rules 2: the name and the attempt, and a class with both versions of the rules.
cp "$exams/named.txt" .
wants 2 grade named.txt careful.txt -o mixed
holds "the name, the rules or the attempt is missing" grep -q '^Mia Berg,84,.*rules 2; attempt 2' mixed/marks.csv
holds "an exam under the earlier rules earns points" grep -q '^careful,0,' mixed/marks.csv
holds "no remedy for the earlier rules" grep -q 'rules 2 are required.*--rules 1' err
wants 2 grade named.txt careful.txt --rules 1 -o earlier
holds "the earlier rules are not named" grep -q '^careful,93,.*rules 1' earlier/marks.csv
holds "--rules accepts other rules" grep -q 'named.txt.*rules 1 are required' err
mkdir earlier.in && cp careful.txt earlier.in
wants 0 grade --hand-in earlier.in -o earlier.json
holds "the autograder accepts the earlier rules" grep -q 'rules 2 are required' earlier.json
printf 'Name,lost\nMia,33\n' >one.csv
wants 0 grade quiz.lua --answers one.csv --rules 2 -o unused
holds "a table ignores --rules silently" grep -q "no exam is graded" err
printf 'cause 2\ncause frozen n1\nrepair c.n4:thaw()\n' | "$program" exam --seed 5 --name '=A/<b>' -o named.txt >out 2>err
holds "the wrong node passes" grep -q '^Points: 46 of 100, failed' out
holds "the attempt is not counted" test "$(head -3 named.txt | tr '\n' ';')" = 'seed 5 rules 2 attempt 3;name =A/<b>;cause frozen n1;'
holds "the replaced exam is lost" grep -q '^seed 5 rules 2 attempt 2' 'named.txt.~1~'
mkdir backups && cp named.txt* backups
wants 0 grade backups -o backups.out
holds "a backup is graded" test "$(wc -l <backups.out/marks.csv)" = 2
wants 2 exam --name "$(printf 'A\ncause 1')"
mkdir -p lms/Ann_123
printf 'seed 5 rules 2\nname m\ncause frozen n4\nrepair c.n4:thaw()\nname mia\n' >lms/Ann_123/e.txt
wants 0 grade lms -o traced
holds "a typed name hides the folder" grep -q '^mia,100,.*lms/Ann_123/e.txt' traced/marks.csv
wants 0 exam lms/Ann_123/e.txt -o copy.txt
holds "a copy lacks the last name" test "$(grep '^name' copy.txt)" = 'name mia'
wants 0 exam lms/Ann_123/e.txt --name Bob -o copy.txt
holds "--name does not replace the name" test "$(grep '^name' copy.txt)" = 'name Bob'

# A folder for each student, as course systems make them.
mkdir -p 'in/Student One' 'in/Student Two'
printf 'Seed 3 \r\ncause 2 \r\n' >'in/Student One/exam.txt'
printf 'seed 3\nrepair\nc:fix()\n' >'in/Student Two/exam.txt'
echo 'Dear teacher' >'in/Student Two/letter.txt'
wants 2 grade in --rules 1 -o folders
holds "the folders do not name the students" test "$(cut -d, -f1 folders/marks.csv | tr '\n' ' ')" = "student Student One Student Two "
holds "a script without its end is dropped silently" grep -q 'Student Two/exam.txt: the last script was not run' err

# A record survives every end of the program, and an earlier one stays until the first command.
mkfifo typed
for signal in TERM HUP KILL; do
    "$program" exam --seed 3 --rules 1 -o "$signal.txt" <typed >"$signal.out" 2>&1 &
    exec 3>typed
    echo 'cause 2' >&3
    while ! grep -qs 'Your diagnosis' "$signal.out" && kill -0 $!; do sleep 0.05; done
    kill -s $signal $!
    exec 3>&- # before the wait: under nohup, only the end of its input stops the program
    wait $! 2>/dev/null
    holds "SIG$signal loses the record" test "$(tr '\n' ' ' <"$signal.txt")" = "seed 3 cause 2 "
done
wants 1 exam --seed 3 -o KILL.txt
holds "an exam without a command replaces a record" grep -q cause KILL.txt

# A challenge is played, and counts also for those who skip it.
printf 'name,commands\nA,ecadb\nB,\nC,"c, e"\n' >moves.csv
wants 0 grade 13 --answers moves.csv -o moves
holds "challenges are graded wrongly" test "$(tail -n 3 moves/marks.csv | tr '\n' ' ')" = "A,1,1,1, B,0,0,1, C,0,0,1, "
holds "a lost try is not explained" grep -q 'each sent the shop' moves/C/marks.txt
mkdir moves.in
echo 'answers = vamtma' >moves.in/answers.txt
wants 0 grade 13 --hand-in moves.in -o moves.json
holds "skipping lowers the maximum" grep -q '6 of 9 points' moves.json
echo 'commands = ecadb' >>moves.in/answers.txt
wants 0 grade 13 --hand-in moves.in -o moves.json
holds "a submitted challenge does not count" grep -q '7 of 9 points' moves.json

# As in the window, a win needs its forecast.
cat >forecast.lua <<'END'
beat "A sentence."
knob { "size", "Find 3.", start = 1, from = 1, to = 5, solution = 3, forecast = { "Is it even?", choices = { "Yes", "No" } },
  run = function(size) return "It ran.", size == 3, { forecast = size % 2 + 1 } end }
END
printf 'name,size\nA,3@b\nB,3@a\nC,3\n' >forecast.csv
wants 2 grade forecast.lua --answers forecast.csv -o forecast
holds "no remedy for a missing forecast" grep -q 'forecast.csv:4: C: size=3: the forecast is missing; add @' err
holds "forecasts are graded wrongly" test "$(tail -n 3 forecast/marks.csv | cut -d, -f1-4 | tr '\n' ' ')" = "A,1,1,1 B,0,0,1 C,0,0,1 "

# A submission that exceeds a limit is named, and the others are graded. AddressSanitizer allows no limit of memory.
case $build in *asan*) ;; *)
    printf 'seed 7\nrepair while c.n1:call "PING" do end\n' >loop.txt
    printf 'seed 7\nrepair for i = 1, 9 do for _, n in ipairs(c.nodes) do n:call("SETRANGE", i, 500000000, "x") end end\n' >large.txt
    # shellcheck disable=SC3045
    (ulimit -t 3 && "$program" grade loop.txt large.txt record.txt --rules 1 -o limits) >out 2>err
    holds "an endless loop is not named" grep -q '^slotscope: loop.txt: not graded: .* CPU time' err
    holds "a large value is not named" grep -q '^slotscope: large.txt: not graded: .* memory' err
    holds "the other student is not graded" grep -q '^record,[1-9]' limits/marks.csv
    ;;
esac

# A worker exists only after the signal handlers have been installed.
if available pgrep "an interrupted grade"; then
    printf 'seed 7\nrepair while c.n1:call "PING" do end\n' >endless.txt
    "$program" grade endless.txt --rules 1 -o stopped >out 2>err &
    while ! pgrep -P $! >/dev/null && kill -0 $!; do sleep 0.05; done
    kill -TERM $!
    wait $!
    holds "an interrupted grade does not end with the status of its signal" test $? = 143 -a ! -e stopped/marks.csv
    holds "an interrupted grade does not say so" grep -q 'no grades were written' err
fi

verdict "grade"
