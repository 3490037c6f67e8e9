/* test_grading.c -- the files of a class as people bring them, and the marks that come out (lua/grading). */
#include "lua/classroom/grading/answers.h"
#include "lua/classroom/grading/gradebook.h"
#include "lua/classroom/grading/students.h"
#include "lua/classroom/grading/zip.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_grading_suite(void);

/* --- tables --- */

static void write_cells(const CsvTable *cells, Text *out)
{
    for (uint32_t i = 0; i < cells->rows.count; i++) {
        const CsvRow *row = &cells->rows.items[i];
        text_append(out, "%s%u%s:", i > 0 ? " " : "", row->line, row->has_open_quote ? "!" : "");
        for (uint32_t k = 0; k < row->count; k++)
            text_append(out, "%s%s", k > 0 ? "|" : "", csv_at(cells, i, k));
    }
}

static void tables_are_read_as_people_write_them(void)
{
    static const struct {
        const char *text, *want;
    } rows[] = {
        {"Anna,nyn\nBen,yyy\n", "1:Anna|nyn 2:Ben|yyy"},
        {"Anna;\"n,y,n\"\n", "1:Anna|n,y,n"},
        {"Anna\tn,y,n", "1:Anna|n,y,n"},
        {"M\xc3\xbcller, Anna;nyn", "1:M\xc3\xbcller, Anna|nyn"},
        {"sep=;\nAnna;nyn", "2:Anna|nyn"},
        {"\n\n Anna ; nyn \n;;\n\nBen;\n", "3:Anna|nyn 6:Ben|"},
        {"\"Anna \"\"Ann\"\" B\",nyn\n\"two\nlines\",y\nBen,n",
         "1:Anna \"Ann\" B|nyn 2:two\nlines|y 4:Ben|n"},
        {"\"Anna,nyn\nBen,yyy", "1!:\"Anna|nyn 2:Ben|yyy"},
        {"Anna\xc2\xa0,\xe2\x80\x8bnyn", "1:Anna|nyn"},
        {"", ""},
        {"\"sep=;\";;\nA,B;n", "2:A,B|n"},
        {"Quiz; part 1\nname,x\nAnna,1", "1:Quiz; part 1 2:name|x 3:Anna|1"},
        {"name;x\nAnna;33,3\nBen;33,4", "1:name|x 2:Anna|33,3 3:Ben|33,4"},
        {"Anna,\"nyn\nBen,\"yyy\"", "1!:Anna|\"nyn 2:Ben|yyy"},
        {"Anna,=\"3-12\"", "1:Anna|3-12"},
        {"\"name,x\";;\n\n\"Anna,1\";;", "1:name|x 3:Anna|1"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CsvTable cells;
        Text got = {0};

        csv_read(&cells, rows[i].text, (uint32_t)strlen(rows[i].text));

        write_cells(&cells, &got);
        CU_ASSERT_STRING_EQUAL(text_chars(&got), rows[i].want);
        text_deinit(&got);
        csv_deinit(&cells);
    }
}

/* --- columns and answers --- */

static void expect_text(const char *row, const Text *got, const char *want)
{
    if (strcmp(text_chars(got), want) != 0)
        fprintf(stderr, "%s\n  got  %s\n  want %s\n", row, text_chars(got), want);
    CU_ASSERT_STRING_EQUAL(text_chars(got), want);
}

static void add_question(Questions *questions, const char *name, const char *words,
                         const char *choices, uint32_t most)
{
    Question question = {.most = most, .predictions_before = *choices == '\0'};
    text_append(&question.name, "%s", name);
    text_append(&question.question, "%s", words);
    text_append(&question.choices, "%s", choices);
    array_push(NULL, questions, question);
}

/* The run asks the prediction first. The keys are "nyn", 5 and "n1". */
static Questions quiz_questions(void)
{
    Questions questions = {0};
    add_question(&questions, "layouts", "Which layouts survive? A letter for each: y or n.", "", 3);
    add_question(&questions, "lost", "How many writes are *lost*?", "", 1);
    add_question(&questions, "prediction 1", "A primary dies. Who wins the vote?",
                 "n1\nthe `other`", 1);
    return questions;
}

static AnswerFit fit(void *state, uint32_t exercise, const char *cell)
{
    (void)state;
    if (exercise == 2) return strcmp(cell, "n1") == 0 ? FIT_RIGHT : FIT_MALFORMED;
    if (strcmp(cell, exercise == 0 ? "nyn" : "5") == 0) return FIT_RIGHT;
    bool has_form = exercise == 0 ? strlen(cell) == 3 && strspn(cell, "yn") == 3
                                  : *cell && cell[strspn(cell, "0123456789")] == '\0';
    return has_form ? FIT_WRONG : FIT_MALFORMED;
}

/* "nyn|?|b": an answer for each question, or ? if it does not count; then "!" if the paper has errors. */
static void write_answers(const Answers *answers, const GradeReport *paper, Text *out)
{
    for (uint32_t i = 0; i < answers->count; i++) {
        const Answer *answer = &answers->items[i];
        text_append(out, "%s%s", i > 0 ? "|" : "",
                    answer->is_asked ? text_chars(&answer->text) : "?");
        if (answer->second.size > 0) text_append(out, " or %s", text_chars(&answer->second));
    }
    if (paper->errors.size > 0) text_append(out, "!");
}

/* Each student with the answers, then " reported" for each column that is. */
static void write_sheet(const AnswerColumns *sheet, const Questions *questions, Text *out)
{
    for (uint32_t i = 0; i < sheet->students.count; i++) {
        GradeReport paper = {0};
        Answers answers = {0};
        columns_student(sheet, sheet->students.items[i], &paper.student);
        answers_from_row(&answers, questions, sheet, sheet->students.items[i], &paper);
        text_append(out, "%s%s:", i > 0 ? " " : "", text_chars(&paper.student));
        write_answers(&answers, &paper, out);
        answers_deinit(&answers);
        grade_report_deinit(&paper);
    }
    for (uint32_t i = 0; i < sheet->remarks.count; i++) {
        if (sheet->remarks.items[i].is_error) text_append(out, " reported");
    }
}

#define PAIRS   "Name,Question 1,Response 1,Question 2,Response 2\n"
#define LAYOUTS "Which layouts survive? A letter for each: y or n."

static const struct {
    const char *text, *want;
} tables[] = {
    /* Typed by a teacher. */
    {"Anna,nyn,5", "Anna:nyn|5|?"},
    {"Student One,nyy\nStudent Two,nyn,5", "Student One:nyy||? Student Two:nyn|5|?"},
    {"Quiz 3\nAnna,nyn,5,,", "Anna:nyn|5|?"},
    {"name,lost,layouts\nAnna,5,nyn", "Anna:nyn|5|?"},
    {"Matr.,Vorname,Nachname,LAYOUTS\n1,A,B,nyn", "A B:nyn|?|?"},
    {"Nr;Name;Vorname;lost\n1;B;A;5", "B A:?|5|?"},
    {"Nr;Kandidat;lost\n1;Anna;5", "Anna:?|5|?"},
    {"```csv\nname,lost\nA,5\n```", "A:?|5|?"},
    {"number,layouts\n7,nyn", "7:nyn|?|?"},
    {"First,Last,layouts\nA,B,nyn", "A B:nyn|?|?"},
    {"Group name,Student ID,Student name,lost\nG1,77,Anna,5", "Anna:?|5|?"},
    {"name,predictions\nA,b", "A:?|?|b"},
    {"name,prediction 1\nA,b", "A:?|?|b"},
    {"name,lost (writes),1. layouts\nA,5,nyn", "A:nyn|5|?"},
    {"Quiz 3: layouts;;;\n;;;\nName;Class;layouts;;\nA;a;nyn;;\n;;;;", "A:nyn|?|?"},
    {"name,lost\nA,5\nname,lost\nB,6\nAverage,5.5", "A:?|5|? B:?|6|?"},
    {"First name,Surname,lost\nMean,Mean,5", "Mean Mean:?|5|?"},
    {"Name,Antwort\nA,nyn", "A:nyn|?|?"},
    {"Name,Teil A,Teil B\nA,nyn,5", "A:nyn|5|?"},
    {"Name,Q1,Q2\nA,5,nyn", "A:nyn|5|?"},
    {"name,lost,lost\nA,,5\nB,4,5", "A:?|5|? B:?|4 or 5|?"},
    {"name,lost\nA,33,3", "A:?|33|?!"},
    /* Google Forms. */
    {"Timestamp,Email Address," LAYOUTS "\n3/2/2026 9:15:01,a@example.edu,nyn",
     "a@example.edu:nyn|?|?"},
    {"Aikaleima,Osoite,lost\n2.3.2026 9:15,a@example.edu,5", "a@example.edu:?|5|?"},
    {"Zaman damgasi,Ogrenci,lost\n2.3.2026 9:15,Anna,5", "Anna:?|5|?"},
    {"Timestamp,Username,Total score,What is your name?,What is your name? [Score],"
     "What is your name? [Feedback],Which layouts survive?,Which layouts survive? [Score],"
     "Which layouts survive? [Feedback]\n"
     "2026/03/02 9:15:01 AM CET,a@example.edu,0.00 / 3,Anna,-- / 0,,nyn,0.00 / 3,Good",
     "Anna:nyn|?|?"},
    {"Name,Who wins the vote?,Which layouts sur...\nA,n1,nyn", "A:nyn|?|n1"},
    {"Timestamp,lost\n3/2/2026 9:15:01,5", ":?|5|?"},
    {"Name,layouts [3],layouts [Row 1],layouts [2]\nA,y,n\nB,,,", "A:n\n-\ny|?|? B:|?|?"},
    {"Name,layouts [x],layouts [y],layouts [z]\nA,n,y,y", "A:n\ny\ny|?|?"},
    {"Name,layouts [1],layouts [3]\nA,n,y", "A:n\n-\ny|?|? reported"},
    {"Name,layouts [x],layouts [1],layouts [3]\nA,n,y,y", "A:y\n-\ny|?|? reported reported"},
    /* Microsoft Forms. */
    {"ID,Start time,Completion time,Email,Name,Total points,Quiz feedback,Full name,Points - Full "
     "name,"
     "How many writes are lost?,Points - How many writes are lost?,Feedback - How many writes are "
     "lost?\n"
     "1,3/2/26 9:15:01,3/2/26 9:16:01,anonymous,,0,,Anna,,5,0,Good",
     "Anna:?|5|?"},
    /* Moodle. */
    {"Surname,First name,Email address,State,Started on,Completed,Time taken,Grade/10.00,"
     "Response 1,Response 2,Response 3\n"
     "B,A,a@example.edu,Finished,2 March 2026 9:15 AM,2 March 2026 9:19 AM,4 mins,0.00,n1,nyy,-\n"
     "Overall average,,,,,,,0.00,,,",
     "B A:nyy||n1"},
    {"Nachname;Vorname;Bewertung/10,00;Antwort 1;Antwort 2\nB;A;0,00;nyy;6", "B A:nyy|6|?"},
    {"Last name,First name,Question 1,Response 1,Right answer 1\nB,A,How many writes are lost?,6,5",
     "B A:?|6|?"},
    {PAIRS "A,lost,5,layouts,nyn\nB,layouts,yyy,lost", "A:nyn|5|? B:yyy||?"},
    {PAIRS "A,lost,5,layouts,nyn\nB," LAYOUTS ",yyy,How many writes are lost?,6",
     "A:nyn|5|? B:yyy|6|?"},
    {PAIRS "A,Wie viele?,5,Welche?,nyn\nB,Welche?,yyy,Wie viele?,6", "A:nyn|5|? B:yyy|6|?"},
    {PAIRS "A,lost,5,layouts,nyn\nB,lost,5,Who wins the vote?,n1",
     "3: line 2 lacks the question \"Who wins the vote?\"; students with different questions need "
     "separate tables"},
    {PAIRS "A,lost,5,layouts,nyn\nB,Wie viele?,6,Welche?,yyy", "A:nyn|5|? B:yyy|6|?"},
    {PAIRS "A,lost,5,layouts,nyn\nB,layouts,yyy,lost,6\nC,Welche?,yyy,Wie viele?,6",
     "4: the questions are shuffled, and their texts differ from those in line 2; make them equal"},
    /* Canvas. */
    {"name,1: layouts,3.0,2: lost,1.0\nA,\"n,,y\",0,<div><p>1 &lt; "
     "2</p><p>3</p></div>,0\nB,\",,\",0,<5,0",
     "A:n\n-\ny|1 < 2\n3|? B:|<5|?"},
    {"name,id,sis_id,section,section_id,submitted,attempt,4711: " LAYOUTS ",3.0,"
     "4712: How many writes are lost?,1.0,n correct,n incorrect,score\n"
     "Anna,11,A1,S1,5,2026-03-02 09:15:01 UTC,1,nyn,0.0,6,0.0,0,0,0.0",
     "Anna:nyn|6|?"},
    /* Columns that look like answers. */
    {"name,lost,Welche Layouts bleiben?\nA,5,nyn", "A:?|5|? reported"},
    {"name,lost,layuots\nA,5,x", "A:?|5|? reported"},
    {"name,lost,B\nA,5,nny", "A:?|5|? reported"},
    {"name,layouts,Verlust\nA,nyn,5", "A:nyn|?|? reported"},
    {"name,lost,Which layouts survive? [first]\nA,5,y", "A:?|5|? reported"},
    {"name,layouts,Seat,Tutor\nA,nyn,5,Ben", "A:nyn|?|?"},
    /* Refused. */
    {"name,layuots\nAnna,nyn",
     "1: the heading \"layuots\" is not an exercise; did you mean \"layouts\"?"},
    {"Anna\nBen", "1: only one column; each line needs a student and answers, as in Anna;nyn"},
    {"Anna,nyn,5,7", "1: 4 columns, but there are 2 exercises; add a first line with column "
                     "headings, as in name,layouts,lost,predictions"},
    {"name,layouts\n", "1: this file contains no students"},
    {"", "1: this file contains no students"},
};

static void tables_give_students_and_their_answers(void)
{
    Questions questions = quiz_questions();
    ColumnQuiz quiz = {.questions = &questions, .fit = fit};
    for (size_t i = 0; i < ARRAY_LENGTH(tables); i++) {
        CsvTable cells;
        AnswerColumns sheet;
        Error err = {{0}};
        Text got = {0};
        csv_read(&cells, tables[i].text, (uint32_t)strlen(tables[i].text));

        if (columns_read(&sheet, &cells, &quiz, &err)) write_sheet(&sheet, &questions, &got);
        else text_append(&got, "%s", err.text);

        expect_text(tables[i].text, &got, tables[i].want);
        text_deinit(&got);
        columns_deinit(&sheet);
        csv_deinit(&cells);
    }
    questions_deinit(&questions);
}

static void a_submission_gives_its_answers(void)
{
    static const struct {
        uint32_t first, count; /* of the questions */
        const char *text, *want;
    } rows[] = {
        {0, 3, "layouts = nyn \nLost: 5 # a guess\n", "nyn|5|?"},
        {0, 3, "Name: Anna\n1. layouts=nyn\nThanks\n", "nyn||?"},
        {0, 3, "slotscope run quiz.lua --set lost=5 --seed 1 --set layouts=nyn --quiet", "nyn|5|?"},
        {0, 3, LAYOUTS ": nyn\nlost = 4\nlost = 5\nlost =", "nyn|5|?"},
        {0, 1, "layouts = nyn\nBest regards\n", "nyn"},
        {0, 1, "Hello\nnyn\nBest regards\n", "nyn"},
        {2, 1, "predictions = b\nAnna", "b"},
        {2, 1, "predictions = bb", "!"},
    };
    Questions all = quiz_questions();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Questions questions = {all.items + rows[i].first, rows[i].count, 0};
        ColumnQuiz quiz = {.questions = &questions, .fit = fit};
        Answers answers = {0};
        GradeReport paper = {0};
        Text got = {0};

        answers_from_text(&answers, &quiz, rows[i].text, &paper);

        write_answers(&answers, &paper, &got);
        expect_text(rows[i].text, &got, rows[i].want);
        text_deinit(&got);
        grade_report_deinit(&paper);
        answers_deinit(&answers);
    }
    questions_deinit(&all);
}

static void a_path_names_its_student(void)
{
    static const struct {
        const char *paths[3], *want;
    } rows[] = {
        {{"exams/Anna.txt", "exams/ben.mueller"}, "Anna|ben.mueller"},
        {{"exam.txt"}, "exam"},
        {{"Anna/exam.txt"}, "Anna"},
        {{"in/101.txt", "late/102.txt"}, "101|102"},
        {{"in/Anna/exam.txt", "in/Ben/night.txt"}, "Anna|Ben"},
        {{"in/Anna/night.txt", "in/Ben/night.txt"}, "Anna|Ben"},
        {{"101/exam.txt", "102/exam (1).txt"}, "101|102"},
        {{"Anna/Submission attachment(s)/exam.txt", "Ben/Submission attachment(s)/exam.txt"},
         "Anna|Ben"},
        {{"in/Anna/week3/exam.txt", "in/Ben/week3/exam.txt"}, "Anna|Ben"},
        {{"Anna B_4711_assignsubmission_file/x.txt", "Ben_12_assignsubmission_file_x.txt"},
         "Anna B|Ben"},
        {{"mo/Anna.txt", "mo/Ben.txt", "fr/Anna.txt"}, "mo/Anna|Ben|fr/Anna"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text got = {0};
        uint32_t count = 0;
        while (count < ARRAY_LENGTH(rows[i].paths) && rows[i].paths[count]) count++;
        for (uint32_t k = 0; k < count; k++) {
            if (k > 0) text_append(&got, "|");
            student_of_path(rows[i].paths, count, k, &got);
        }
        expect_text(rows[i].paths[0], &got, rows[i].want);
        text_deinit(&got);
    }
}

/* --- folders --- */

static void folders_have_names_of_their_own(void)
{
    static const char *const names[][2] = {
        {"Anna", "Anna"},
        {"Anna", "Anna (2)"},
        {"Anna (2)", "Anna (2) (2)"},
        {"../etc", "_._etc"},
        {"a/b", "a_b"},
        {"A/b", "A_b (2)"},
        {"marks.csv", "marks.csv (2)"},
        {"", "_"},
        {"\xe5\xbc\xa0\xe4\xbc\x9f", "\xe5\xbc\xa0\xe4\xbc\x9f"}};
    Gradebook book = {0};
    FolderNames got = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        GradeReport paper = {0};
        text_append(&paper.student, "%s", names[i][0]);
        array_push(NULL, &book.papers, paper);
    }

    gradebook_folders(&book, &got);

    for (size_t i = 0; i < ARRAY_LENGTH(names); i++)
        CU_ASSERT_STRING_EQUAL(text_chars(&got.items[i]), names[i][1]);
    folder_names_deinit(&got);
    gradebook_deinit(&book);
}

/* The CRC-32 of "123456789" is known from the standard. */
static void an_archive_has_the_right_checksum(void)
{
    Zip zip = {0};
    zip_add(&zip, "a.txt", "123456789", 9, false);
    CU_ASSERT_EQUAL(zip.entries.items[0].crc, 0xCBF43926u);
    zip_deinit(&zip);
}

void test_grading_suite(void)
{
    CU_pSuite suite = CU_add_suite("marks", NULL, NULL);
    CU_add_test(suite, "tables are read as people write them",
                tables_are_read_as_people_write_them);
    CU_add_test(suite, "tables give students and their answers",
                tables_give_students_and_their_answers);
    CU_add_test(suite, "a submission gives its answers", a_submission_gives_its_answers);
    CU_add_test(suite, "a path names its student", a_path_names_its_student);
    CU_add_test(suite, "folders have names of their own", folders_have_names_of_their_own);
    CU_add_test(suite, "an archive has the right checksum", an_archive_has_the_right_checksum);
}
