/* grade_output.c -- writes the folder of grades and results.json, and prints messages about them (grade.h). */
#include "viz/cli/classroom/grade.h"

#include "lua/classroom/grading/students.h"
#include "sim/base/text/utf8.h"
#include "viz/cli/classroom/grade_folder.h"

#include <string.h>

#define MISSED_SHOWN 5
#define EXCERPT_SIZE 160 /* the most bytes of a question or an answer that are printed */

/* --- messages --- */

bool grade_print_errors(const char *place, const GradeReport *paper)
{
    for (const char *at = text_chars(&paper->errors); *at;) {
        size_t size = strcspn(at, "\n");
        cli_refuse("%s: %.*s", place, (int)size, at);
        at += size + (at[size] == '\n');
    }
    return paper->errors.size > 0;
}

void grade_note_repeats(Gradebook *book, const Text *identities, const Text *places)
{
    ARRAY_OF(Text) keys = {0};
    for (uint32_t i = 0; i < book->papers.count; i++) {
        array_push(NULL, &keys, (Text){0});
        student_key(text_chars(&identities[i]), &keys.items[i]);
    }
    for (uint32_t i = 0; i < book->papers.count; i++) {
        uint32_t position = 0, count = 0;
        for (uint32_t k = 0; k < book->papers.count; k++) {
            bool is_same = strcmp(text_chars(&keys.items[k]), text_chars(&keys.items[i])) == 0;
            count += is_same;
            position += is_same && k <= i;
        }
        if (count < 2) continue;
        grade_report_add_note(&book->papers.items[i], "submission %u of %u under this name",
                              position, count);
        report_line("%s: submission %u of %u under this name; each is graded",
                    text_chars(&places[i]), position, count);
    }
    for (uint32_t i = 0; i < keys.count; i++) text_deinit(&keys.items[i]);
    array_deinit(NULL, &keys);
}

static void append_excerpt(Text *out, Slice text)
{
    uint32_t size = utf8_prefix(text, EXCERPT_SIZE);
    missed_append_text(out, (Slice){text.chars, size});
    if (size < text.size) text_append(out, "...");
}

static void print_missed(const MissedQuestion *entry, bool is_verdict)
{
    Text line = {0};
    text_append(&line, "%u of %u missed %s", entry->missed, entry->graded, entry->name);
    if (entry->card > 0) text_append(&line, ", card %u", entry->card);
    text_append(&line, ": ");
    append_excerpt(&line, *entry->card_text ? slice_of(entry->card_text) : entry->question);
    report_line("  %s", text_chars(&line));
    text_clear(&line);
    if (entry->answer_count > 0) {
        text_append(&line, "%u %s \"", entry->answer_count, is_verdict ? "got" : "answered");
        append_excerpt(&line, slice_of(entry->answer));
        text_append(&line, "\"%s", entry->unanswered > 0 ? "; " : "");
    }
    uint32_t invalid = entry->unanswered - entry->blank;
    if (entry->blank > 0)
        text_append(&line, "%u did not answer%s", entry->blank, invalid > 0 ? "; " : "");
    if (invalid > 0) text_append(&line, "%u gave no valid answer", invalid);
    report_line("    %s", text_chars(&line));
    text_deinit(&line);
}

/* --- files --- */

static bool write_folder(const char *folder, const Gradebook *book, Text *warnings, Error *err)
{
    MissedQuestions missed = missed_find(book);
    bool ok = grade_folder_write(folder, book, &missed, warnings, err);
    if (ok && missed.count > 0)
        report_line(
            "Most missed, with the most common wrong answer (all are in %s/" GRADEBOOK_MISSED_NAME
            "):",
            folder);
    for (uint32_t i = 0; ok && i < missed.count && i < MISSED_SHOWN; i++)
        print_missed(&missed.items[i], book->papers.items[0].marks.items[0].is_verdict);
    array_deinit(NULL, &missed);
    return ok;
}

bool grade_write_book(const CommandLine *line, const Gradebook *book, Error *err)
{
    const char *folder =
        line->values[OPTION_OUTPUT].given ? line->values[OPTION_OUTPUT].text : "marks";
    uint32_t sum = 0, most = 0, graded = 0, absent = 0, open = 0, count = book->papers.count;
    for (uint32_t i = 0; i < count; i++) {
        sum += grade_report_points(&book->papers.items[i]);
        most += grade_report_most(&book->papers.items[i]);
        graded += !book->papers.items[i].is_ungraded;
        absent += book->papers.items[i].is_absent;
        open += grade_report_is_open(&book->papers.items[i]);
    }
    if (graded == 0 || most == 0)
        return error_set(err, "no student could be graded, so nothing was written");
    Text warnings = {0};
    bool ok = write_folder(folder, book, &warnings, err);
    if (ok) {
        report_line("%u student%s, on average %.1f of %.1f points", count, count == 1 ? "" : "s",
                    (double)sum / count, (double)most / count);
        if (absent > 0) report_line("%u of them handed in nothing and got 0 points", absent);
        if (graded + absent < count)
            report_line("%u of them could not be graded and got 0 points", count - graded - absent);
        if (open > 0)
            report_line("The grade of %u of them is open: its cells are empty until you decide it",
                        open);
        report_line("%s/" GRADEBOOK_TABLE_NAME
                    " contains all %sgrades; each student's report is in a subfolder",
                    folder, open > 0 ? "other " : "");
        if (book->roster)
            report_line("%s/" GRADEBOOK_UPLOAD_NAME
                        " is for %s, with the grades scaled to %g points",
                        folder, book->roster->is_canvas ? "Canvas" : "Moodle",
                        (double)book->roster->maximum / 100);
        report_print(stdout, "%s", text_chars(&warnings));
        if (fflush(stdout) == 0 && !ferror(stdout)) grade_folder_forget_warnings(folder);
    }
    text_deinit(&warnings);
    return ok;
}

bool grade_write_results(const CommandLine *line, const GradeReport *paper, double begun,
                         Error *err)
{
    Text results = {0};
    const OptionValue *output = &line->values[OPTION_OUTPUT];
    grade_report_results(paper, SCORES_WITHHELD, (uint32_t)(progress_clock() - begun) + 1,
                         &results);
    bool ok =
        file_write(output->given ? output->text : "-", text_chars(&results), results.size, err);
    text_deinit(&results);
    return ok;
}
