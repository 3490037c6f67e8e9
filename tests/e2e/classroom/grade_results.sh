#!/bin/sh
# `slotscope grade`: grading again, the missed questions, the layouts of course systems, and withheld scores.
#   tests/e2e/classroom/grade_results.sh BUILD
set -u
suite=grade_results
. tests/e2e/wants.sh

cat >quiz.lua <<'END'
predict { "Who wins the *vote*?", name = "winner", choices = { "The `first` replica", "The second, older one" }, answer = 2 }
exercise { "replies", question = "What does each request get?", answer = "vam", cards = { "`GET a` at n1", "GET b, at n1", "GET [b] at n2" },
  choices = { { "v", "The value" }, { "a", "ASK, once" }, { "m", "MOVED" } } }
exercise { "slots", question = "How many slots move?", answer = 2731 }
END
# grade STATUS FOLDER ROW...
grade() {
    code=$1 folder=$2
    shift 2
    printf '%s\n' "$@" >class.csv
    wants "$code" grade quiz.lua --answers class.csv -o "$folder"
}

# Files without edits are replaced.
grade 0 marks name,slots A,1 B,2 C,3
grade 0 marks name,slots A,2731 B,2 C,3
holds "files without edits are kept" test ! -e marks/earlier
holds "a report is not replaced" grep -q '1 of 1 point' marks/A/marks.txt

# Edits stay while their results are the same, even if the files are no longer recognizable.
files='marks.csv missed.csv A/marks.txt A/results.json B/marks.txt B/results.json C/marks.txt C/notes.txt'
for file in $files; do echo "edit of $file" >"marks/$file"; done
cp -R marks edited
grade 0 marks name,slots A,2731 B,2 C,3
holds "the same results change the folder" diff -r edited marks
holds "kept edits are not named" grep -q 'stay in marks: A/marks.txt, ' out

# B has a new result, C has left, and D is late.
grade 0 marks name,slots A,2731 B,2731 D,4
for file in $files; do
    case $file in A/* | C/notes.txt) place=marks ;; *) place=marks/earlier/1 ;; esac
    holds "$file is not in $place" cmp "edited/$file" "$place/$file"
done
holds "moved edits are not named" grep -q 'marks/earlier/1: B/marks.txt, B/results.json, marks.csv, missed.csv$' out
holds "a former student is not named" grep -q 'marks/earlier/1: C/marks.txt, C/results.json$' out
holds "the table is not current" grep -q '^D,0,0,1,' marks/marks.csv
grade 0 marks name,slots A,2731 B,2731
holds "a question is still listed as missed" test "$(grep -c slots marks/missed.csv)" = 0
holds "the folder of a former student remains" test ! -e marks/D
holds "the row of a former student is lost" grep -q '^D,' marks/earlier/2/marks.csv
holds "an earlier edit is replaced" cmp edited/marks.csv marks/earlier/1/marks.csv

# merged EDITED EXPECTED LAST_LINE ROW...: A and B have 0 points, the table is edited, and the rows are graded.
grade 0 base name,slots A,1 B,2
merged() {
    rm -rf merged && cp -R base merged
    printf '%b\n' "$1" | tee edited.csv >merged/marks.csv
    printf '%b\n' "$2" >expected.csv
    last=$3
    shift 3
    grade 0 merged name,slots "$@"
    holds "$last: the table is $(cat merged/marks.csv)" cmp expected.csv merged/marks.csv
    holds "$last: the edited table is lost" cmp edited.csv merged/earlier/1/marks.csv
    tail -n 1 out >last
    holds "the output ends with $(cat last), not $last" grep -qF "$last" last
}
top=name,slots,points,of,note
merged 'points;name\n0,00;B\n0,5;A' 'points;name\n1;B\n"0,5";A\n0;"'"'"'=C"' 'all grades' A,1 B,2731 =C,1
merged 'name,points\nA,5\nB,0' 'name,points\nA,5\nB,0' 'A, "points": your "5" stays, but the result changed from "0" to "1"' A,2731 B,2
merged "$top,grade\nA,0,0,1,,F" "$top,grade\nA,1,1,1,,F" 'A, "grade": your "F" stays, but other points' A,2731
merged 'name,points\nA,0\nB,0\nC,5' 'name,points\nA,0\nB,0\nC,5' 'C, "points": your "5" stays' A,1 B,2 C,3
merged 'name,points\nA,5\nB,0' 'name,points\nA,5\nC,0' 'A is no longer graded' C,1
merged 'name,points\nA,0' 'name,points\nA,0\nB,1' 'B: the row that you deleted is added' A,1 B,2731
merged 'name,points\nA,0' 'name,points\nA,1' 'B: the row that you deleted is left out' A,2731 B,2
merged 'name,points\nA,5\nB,0' 'name,points\nA,5\nB,0\nB,1' 'all grades' A,1 B,2 B,2731
merged 'name,slots,sum,of,note\nA,0,0,1' 'name,slots,sum,of,note,points\nA,0,0,1,,0' '"points" is added again' A,1
unmerged() { merged "$1" "$top\nA,1,1,1,\nB,0,0,1," "$2" A,2731 B,2; }
unmerged 'name,points\nA,0\nB,=B2+1' 'B has a formula in "points"'
unmerged 'name,points\nAnn,5\nB,0' 'the row of A is missing'
unmerged 'name,points\nA,5\nA,0\nB,0' 'A has several rows'
unmerged 'A,5\nB,0\nname,points' 'lacks the heading "name"'
unmerged 'name,points,points\nA,5,0\nB,0,0' 'several columns'
unmerged 'name,points\nA,"5\nB,0' 'line 2 has an unclosed'
unmerged '' 'it is empty'
echo C >>base/.slotscope-table
unmerged 'name,points\nA,5\nB,0' '.slotscope-table is missing or changed'

# A login distinguishes equal names, even without its leading zeros.
grade 0 ids group,name,login,slots x,A,01,1 x,A,02,1
printf 'name,login,points\nA,2,5\nA,1,0\n' >ids/marks.csv
grade 0 ids group,name,login,slots x,A,01,2731 x,A,02,1
holds "an edit goes to another student" test "$(xargs <ids/marks.csv)" = 'name,login,points A,02,5 A,01,1'

# Version 1.0 wrote no checksums.
grade 0 old name,slots A,1 B,2 C,3
rm old/.slotscope-grades old/missed.csv
echo 'name,points,bonus' >old/marks.csv
echo 'See me.' >>old/A/marks.txt
grade 0 old name,slots A,1 B,2
holds "other files than the differing ones moved" test "$(cd old/earlier/1 && echo ./*.csv ./*/*)" = \
    './marks.csv ./A/marks.txt ./C/marks.txt ./C/results.json'
holds "an edit without a checksum is lost" grep -q 'See me' old/earlier/1/A/marks.txt

# Names stay text, and take no name that the folder needs.
grade 0 names name,slots '=1+1,1' '../up,1' '<b>x</b>,1' earlier,1 missed.csv,1 .slotscope-grades,1
for name in '=1+1' _._up _b_x__b_ 'earlier (2)' 'missed.csv (2)' _slotscope-grades; do
    holds "no folder $name" test -f "names/$name/marks.txt"
done
holds "a name is changed" grep -q '^<b>x</b>,' names/marks.csv
echo 'exercise { "word", question = "Which?", answer = "<b>1</b>" }' >word.lua
printf 'name,word\nA,=1+1\nB,<b>1</b>\n' >class.csv
wants 0 grade word.lua --answers class.csv -o word
holds "a wrong answer is a formula, or a key is taken for HTML" grep -q "^word,,1,2,0,\"'=1+1\",1," word/missed.csv

# All spellings of a wrong answer count together, under its label.
grade 0 missed 'name;winner;replies;slots' 'A;a;vmm;2731' 'B;1;The value, MOVED, MOVED;2731' 'C;the first replica;vvm;2731' 'D;b;;2731'
cat >expected.csv <<'END'
question;card;missed by;of;no valid answer;most common wrong answer;given by;question text;card text
replies;2;4;4;1;MOVED;2;What does each request get?;"GET b, at n1"
winner;;3;4;0;The first replica;3;Who wins the vote?;
replies;1;1;4;1;;0;What does each request get?;GET a at n1
replies;3;1;4;1;;0;What does each request get?;GET [b] at n2
END
holds "missed.csv differs" cmp expected.csv missed/missed.csv
holds "the most missed card is not printed" grep -q '4 of 4 missed replies, card 2: GET b, at n1' out
holds "its wrong answer is not printed" grep -q '2 answered "MOVED"; 1 did not answer$' out
grade 2 invalid name,winner,replies A,b,vam B,b, C,b,xyz D,b,v-m
holds "blank and malformed answers count together" grep -q '2 did not answer; 1 gave no valid answer$' out

# layout STATUS POINTS ROW...
layout() {
    code=$1 points=$2
    shift 2
    rm -rf layout
    grade "$code" layout "$@"
    got=$(sed -n 's/^quiz.lua: \([0-9]*\) of .*/\1/p' layout/*/marks.txt | tr -d '\n')
    holds "$1: the points are $got, not $points" test "$got" = "$points"
}
each='What does each request get?' many='How many slots move?' who='Who wins the vote?'
layout 0 320 "Name,$each [GET [b] at n2],$each [GET [b] at n2] [Score],$each [GET a at n1],\"$each [GET b, at n1]\"" \
    'A,MOVED,1 / 1,The value,"ASK, once"' 'B,MOVED,1 / 1,,"ASK, once"' 'C,,0 / 1,,'
layout 0 543 "name,id,11: $each [a] [b] [c],3.0,12: $many,1.0,13: $who,1,score" \
    'A,1,"The value,ASK\, once,MOVED",0,"<p>2,731&nbsp;</p>",0,"The second\, older one",0,0' \
    'B,2,"v,,m",0,"2\,731",0,<p><strong>b</strong></p>,0,0' \
    'C,3,"GET b\, at n1=>ASK\, once,GET a at n1=>,GET [b] at n2=>MOVED",0,2731,0,<p></p>,0,0'
layout 2 2 "name,11: $each,3.0" 'A,"The value,ASK\, once",0'
holds "an omitted dropdown is not reported" grep -q 'class.csv:2: "replies" has 2 of 3 answers' err
layout 0 054 'Name,Question 1,Response 1,Question 2,Response 2,Question 3,Response 3' 'A,-,-,-,-,-,-' \
    "B,$who : first ; second,b,$many,2731,$each,vam" \
    "C,$each,GET [b] at n2 -> MOVED; GET a at n1 -> The value,$who : second ; first,b,$many,2731"

printf 'name,slots,T\nA,2731,5s\n' >class.csv
wants 0 grade quiz.lua --answers class.csv -o unknown
holds "a column without a question is not named" grep -q 'not graded: T$' out

for count in 10001 200000; do
    awk -v count=$count 'BEGIN { print "name,slots"; while (count--) print "s" count ",1" }' >class.csv
    wants 2 grade quiz.lua --answers class.csv -o large
    holds "$count students: the limit is not stated" grep -q 'at most 10000 students' err
done

# What a student sees of the autograder's result is the same for right and wrong answers.
mkdir submission
for answer in vam vvv; do
    echo "replies = $answer" >submission/answers.txt
    wants 0 grade quiz.lua --hand-in submission
    python3 -c 'import json
results = json.load(open("out"))
print(results["output"], [test for test in results["tests"] if test["visibility"] != "after_published"])' >"$answer.seen"
done
holds "the autograder reveals the score" cmp vam.seen vvv.seen
holds "a missing answer is not named" grep -q 'No answer: slots' vam.seen

verdict "the results of grade"
