/* grade.c -- `slotscope grade`: the marks of a class (docs/reference/grading.md).
 *
 *   grade FILE --answers class.csv     answers to the exercises and predictions of a scenario
 *   grade FOLDER [--course FILE]       hand-in files
 *   grade FOLDER --course FILE -- ...  programs
 *   grade RECORD...                    exams that were recorded
 *   grade FILE --hand-in DIR           what one student has handed in: an autograder calls it
 *   grade --zip [FILE]                 makes such an autograder */
#include "viz/cli/classroom/grade.h"

#include "lua/host/lab.h"
#include "lua/syntax/source_text.h"
#include "sim/base/text/scan.h"
#include "viz/os/unused_options.h"

#include <string.h>

#define TABLE_SIZE_MAX ((size_t)64 << 20) /* Moodle repeats each question in each row */

/* --- files --- */

static bool begins_with(const ByteWriter *bytes, const char *magic)
{
    return scan_starts((Slice){(const char *)bytes->bytes, (uint32_t)bytes->size}, magic);
}

/* .xlsx, .ods, .docx and .zip; .xls and .doc; .pdf; .rtf */
static bool is_document(const ByteWriter *bytes)
{
    return begins_with(bytes, "PK\x03\x04") || begins_with(bytes, "\xd0\xcf\x11\xe0") ||
           begins_with(bytes, "%PDF-") || begins_with(bytes, "{\\rtf");
}

static bool read_text(const char *path, size_t max, typeof(source_text_read) *decode,
                      const char *refusal, Text *text, Error *err)
{
    ByteWriter bytes = {0};
    SourceProblem problem = {0};
    bool ok = file_read(path, max, &bytes, err);
    if (ok && is_document(&bytes)) ok = error_set(err, "%s %s", path, refusal);
    if (ok && !decode((Slice){(const char *)bytes.bytes, (uint32_t)bytes.size}, text, &problem))
        ok = error_set(err, "%s:%d: %s", path, problem.line > 0 ? problem.line : 1,
                       problem.what.text);
    bytes_deinit(&bytes);
    return ok;
}

bool grade_read_text(const char *path, Text *text, Error *err)
{
    return read_text(path, SCRIPT_SIZE_MAX, source_text_read,
                     "is a document or an archive; expected a plain text file", text, err);
}

bool grade_read_table(const char *path, Text *text, Error *err)
{
    return read_text(
        path, TABLE_SIZE_MAX, source_text_read_table,
        "is a workbook or an archive, not text; save the sheet as CSV, or unpack the CSV file",
        text, err);
}

/* --- the command --- */

bool grade_is_lab(const Origin *origin)
{
    Error ignored;
    Script *script = origin_begin_search(origin, &ignored);
    bool is_lab = script && script_is_lab(script);
    script_destroy(script);
    return is_lab;
}

static int grade_course(const CommandLine *line, const Roster *roster)
{
    bool has_student = line->values[OPTION_SUBMISSION].given,
         makes_zip = line->values[OPTION_ZIP].given;
    if (line->values[OPTION_ANSWERS].given)
        return cli_refuse("--course is for hand-in files and --answers for a class table; specify "
                          "only one of them");
    if ((has_student || makes_zip) && line->operands.count > 0)
        return cli_refuse("unexpected argument \"%s\"; --course already names the scenarios",
                          line->operands.items[0]);
    if (makes_zip) return grade_make_zip(line);
    if (!has_student && line->operands.count == 0)
        return cli_refuse("missing folder; expected the hand-in files of the class");
    return grade_homework(line, NULL, roster);
}

static int grade_scenario(const CommandLine *line)
{
    Grading grading = {0};
    int status;
    if (!origin_read(&grading.origin, line)) status = EXIT_BAD_INPUT;
    else if (!line->values[OPTION_SUBMISSION].given) status = grade_table(&grading, line);
    else if (grade_is_lab(&grading.origin) || grade_finds_homework(line))
        status = grade_homework(line, &grading.origin, NULL);
    else status = grade_hand_in(&grading, line);
    grading_deinit(&grading);
    return status;
}

static int grade_inputs(const CommandLine *line, const Roster *roster)
{
    const OptionValue *values = line->values;
    bool takes_scenario = values[OPTION_ZIP].given || values[OPTION_SUBMISSION].given;
    bool has_scenario =
        values[OPTION_ANSWERS].given || (takes_scenario && line->operands.count > 0);
    bool has_course = values[OPTION_COURSE].given;
    bool is_homework =
        !has_course && !has_scenario && !takes_scenario && grade_finds_homework(line);
    if (has_course || has_scenario || is_homework) unused_options_warn(line, UNUSED_NO_EXAM, NULL);
    if (roster && (has_scenario || takes_scenario || !(has_course || is_homework)))
        return cli_refuse("--gradebook needs a folder of hand-in files or programs; remove it");
    Text assignment = {0};
    bool has_programs =
        has_course && !has_scenario && !takes_scenario && grade_find_assignment(line, &assignment);
    unused_options_warn(line, has_programs ? UNUSED_PROGRAMS : UNUSED_NO_PROGRAMS, NULL);
    int status = has_programs ? grade_programs(line, text_chars(&assignment), roster) : EXIT_FINE;
    text_deinit(&assignment);
    if (has_programs) return status;
    if (line->trailing > 0 && line->trailing < line->operands.count)
        return cli_refuse("a command after -- needs a scenario that grades programs; add --course "
                          "client, or name your copy of it");
    if (has_course) return grade_course(line, roster);
    if (is_homework) return grade_homework(line, NULL, roster);
    /* Settings of an exam are refused. */
    if (!has_scenario && line->settings.count == 0) unused_options_warn(line, UNUSED_EXAM, NULL);
    if (values[OPTION_ZIP].given) return grade_make_zip(line);
    if (values[OPTION_ANSWERS].given && values[OPTION_SUBMISSION].given)
        return cli_refuse(
            "--answers grades a class and --hand-in one student; specify only one of them");
    return has_scenario ? grade_scenario(line) : grade_exams(line);
}

static bool read_roster(const CommandLine *line, Roster *roster, Error *err)
{
    const char *path = line->values[OPTION_GRADEBOOK].text;
    Text text = {0};
    Error why;
    bool ok =
        grade_read_table(path, &text, err) &&
        (roster_read(roster, slice_of(text_chars(&text)), line->values[OPTION_COLUMN].text, &why) ||
         error_set(err, "%s: %s", path, why.text));
    text_deinit(&text);
    return ok;
}

int cmd_grade(const CommandLine *line)
{
    Roster roster = {0};
    Error err;
    bool has_roster = line->values[OPTION_GRADEBOOK].given;
    if (!has_roster) unused_options_warn(line, UNUSED_NO_GRADEBOOK, NULL);
    int status = has_roster && !read_roster(line, &roster, &err)
                     ? cli_refuse("%s", err.text)
                     : grade_inputs(line, has_roster ? &roster : NULL);
    roster_deinit(&roster);
    return status != EXIT_FINE && interrupt_signal ? 128 + interrupt_signal : status;
}
