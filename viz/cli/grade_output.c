/* grade_output.c -- writes the folder of grades and results.json, and prints messages about them (grade.h). */
#include "viz/cli/grade.h"

#include <string.h>
#include <sys/stat.h>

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
    for (uint32_t i = 0; i < book->papers.count; i++) {
        uint32_t position = 0, count = 0;
        for (uint32_t k = 0; k < book->papers.count; k++) {
            bool is_same = strcmp(text_chars(&identities[k]), text_chars(&identities[i])) == 0;
            count += is_same;
            position += is_same && k <= i;
        }
        if (count < 2) continue;
        grade_report_add_note(&book->papers.items[i], "submission %u of %u under this name",
                              position, count);
        report_line("%s: submission %u of %u under this name; each is graded",
                    text_chars(&places[i]), position, count);
    }
}

/* --- files --- */

static bool check_student(const char *folder, Error *err)
{
    struct stat about;
    if (stat(folder, &about) == 0 && !S_ISDIR(about.st_mode))
        return error_set(
            err, "%s is a file, and a folder of that name is needed; choose another folder with -o",
            folder);
    return output_check_in(folder, "marks.txt", grade_report_is_text, err) &&
           output_check_in(folder, "results.json", grade_report_is_results, err);
}

static bool write_student(const char *folder, const GradeReport *paper, Error *err)
{
    Text text = {0}, results = {0};
    grade_report_text(paper, &text);
    grade_report_results(paper, 0, &results);
    bool ok =
        output_make_folder(folder, err) &&
        file_write_in(folder, "marks.txt", grade_report_is_text, text.chars, text.size, err) &&
        file_write_in(folder, "results.json", grade_report_is_results, results.chars, results.size,
                      err);
    text_deinit(&text);
    text_deinit(&results);
    return ok;
}

static bool write_folder(const char *folder, const Gradebook *book, Error *err)
{
    Text table = {0}, path = {0};
    FolderNames names = {0};
    gradebook_folders(book, &names);
    gradebook_table(book, &table);
    bool ok = output_check_in(folder, GRADEBOOK_TABLE_NAME, gradebook_is_table, err);
    for (uint32_t i = 0; ok && i < names.count; i++) {
        text_clear(&path);
        text_append(&path, "%s/%s", folder, text_chars(&names.items[i]));
        ok = check_student(text_chars(&path), err);
    }
    ok = ok && output_make_folder(folder, err) &&
         file_write_in(folder, GRADEBOOK_TABLE_NAME, gradebook_is_table, table.chars, table.size,
                       err);
    for (uint32_t i = 0; ok && i < names.count; i++) {
        text_clear(&path);
        text_append(&path, "%s/%s", folder, text_chars(&names.items[i]));
        ok = write_student(text_chars(&path), &book->papers.items[i], err);
    }
    folder_names_deinit(&names);
    text_deinit(&table);
    text_deinit(&path);
    return ok;
}

bool grade_write_book(const CommandLine *line, const Gradebook *book, Error *err)
{
    const char *folder =
        line->values[OPTION_OUTPUT].given ? line->values[OPTION_OUTPUT].text : "marks";
    uint32_t sum = 0, most = 0, graded = 0, count = book->papers.count;
    for (uint32_t i = 0; i < count; i++) {
        sum += grade_report_points(&book->papers.items[i]);
        most += grade_report_most(&book->papers.items[i]);
        graded += !book->papers.items[i].is_ungraded;
    }
    if (graded == 0 || most == 0)
        return error_set(err, "no student could be graded, so nothing was written");
    if (!write_folder(folder, book, err)) return false;
    report_line("%u student%s, on average %.1f of %.1f points", count, count == 1 ? "" : "s",
                (double)sum / count, (double)most / count);
    if (graded < count)
        report_line("%u of them could not be graded and got 0 points", count - graded);
    report_line("%s/" GRADEBOOK_TABLE_NAME
                " contains all grades; each student's report is in a subfolder",
                folder);
    return true;
}

bool grade_write_results(const CommandLine *line, const GradeReport *paper, double begun,
                         Error *err)
{
    Text results = {0};
    const OptionValue *output = &line->values[OPTION_OUTPUT];
    grade_report_results(paper, (uint32_t)(progress_clock() - begun) + 1, &results);
    bool ok =
        file_write(output->given ? output->text : "-", text_chars(&results), results.size, err);
    text_deinit(&results);
    return ok;
}
