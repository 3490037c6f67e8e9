/* roster.c -- see roster.h. */
#include "lua/classroom/grading/roster.h"

#include "lua/classroom/grading/gradebook.h"
#include "sim/base/text/quote.h"
#include "sim/base/text/scan.h"

#include <inttypes.h>

constexpr uint32_t NO_COLUMN = UINT32_MAX;
constexpr uint64_t POINTS_MAX = 1'000'000;

/* Reads "15", "7.5" or "7,50" as hundredths. Further decimals are dropped. */
static bool read_points(const char *text, uint64_t *hundredths)
{
    uint32_t at = 0;
    if (!scan_number(slice_of(text), &at, POINTS_MAX, hundredths)) return false;
    const char *decimals = text + at + scan_is_in(text[at], ".,");
    size_t count = strspn(decimals, SCAN_DIGITS);
    for (size_t i = 0; i < 2; i++)
        *hundredths = *hundredths * 10 + (i < count ? (uint64_t)(decimals[i] - '0') : 0);
    return decimals[count] == '\0';
}

static uint32_t find_column(const CsvTable *table, const char *heading)
{
    for (uint32_t i = 0; table->rows.count > 0 && i < table->rows.items[0].count; i++) {
        if (strcmp(csv_at(table, 0, i), heading) == 0) return i;
    }
    return NO_COLUMN;
}

/* --- Canvas --- */

/* Returns the title in the heading of an assignment, "Week 3 (4711)". It is empty for any other heading. */
static Slice assignment_title(const char *heading)
{
    const char *id = strrchr(heading, '(');
    size_t digits = id ? strspn(id + 1, SCAN_DIGITS) : 0;
    bool has_id = digits > 0 && strcmp(id + 1 + digits, ")") == 0;
    return scan_trim((Slice){heading, has_id ? (uint32_t)(id - heading) : 0}, " ");
}

static bool choose_assignment(Roster *roster, const char *wanted, Error *err)
{
    Text all = {};
    uint32_t matches = 0;
    for (uint32_t i = roster->section + 1; i < roster->table.rows.items[0].count; i++) {
        const char *heading = csv_at(&roster->table, 0, i);
        Slice title = assignment_title(heading);
        if (title.size == 0) continue;
        text_append(&all, "%s\"%s\"", all.size > 0 ? ", " : "", heading);
        if (wanted && strcmp(wanted, heading) != 0 && !slice_equal(slice_of(wanted), title))
            continue;
        roster->grade = i;
        matches++;
    }
    if (all.size == 0) error_set(err, "it has no assignment; publish one, and export it again");
    else if (matches != 1)
        error_set(err, "choose one assignment with --column; it has %s", text_chars(&all));
    text_deinit(&all);
    return matches == 1;
}

static bool read_canvas(Roster *roster, uint32_t id, const char *column, Error *err)
{
    const CsvTable *table = &roster->table;
    if (!choose_assignment(roster, column, err)) return false;
    for (uint32_t row = 1; row < table->rows.count; row++) {
        RosterStudent student = {.account = csv_at(table, row, id), .row = row};
        if (strcmp(csv_at(table, row, 0), "Points Possible") == 0 &&
            !read_points(csv_at(table, row, roster->grade), &roster->maximum))
            roster->maximum = 0;
        if (!*student.account) continue;
        text_append(&student.name, "%s", csv_at(table, row, 0));
        if (id == 2) text_append(&student.name, ", %s", csv_at(table, row, 1));
        array_push(NULL, &roster->students, student);
    }
    return roster->maximum > 0 ||
           error_set(err, "\"%s\" has no \"Points Possible\"; set its points, and export it again",
                     csv_at(table, 0, roster->grade));
}

/* --- Moodle, whose headings are in the teacher's language --- */

/* The maximum is the same in all rows. It follows the grade, and a word follows it, such as the "Yes" of a grade that
 * can be changed. */
static bool is_maximum(Roster *roster, uint32_t column)
{
    const CsvTable *table = &roster->table;
    const char *first = csv_at(table, 1, column), *next = csv_at(table, 1, column + 1);
    for (uint32_t row = 2; row < table->rows.count; row++) {
        if (strcmp(csv_at(table, row, column), first) != 0) return false;
    }
    return *next && !scan_is_in(*next, SCAN_DIGITS "-") && read_points(first, &roster->maximum) &&
           roster->maximum > 0;
}

static bool read_moodle(Roster *roster, const char *column, Error *err)
{
    const CsvTable *table = &roster->table;
    uint32_t maximum = table->rows.items[0].count;
    while (maximum > 2 && !is_maximum(roster, maximum)) maximum--;
    roster->grade = maximum - 1;
    for (uint32_t row = 1; row < table->rows.count; row++) {
        const char *identifier = csv_at(table, row, 0); /* "Participant 4711" */
        RosterStudent student = {.account = strpbrk(identifier, SCAN_DIGITS), .row = row};
        if (!student.account || student.account == identifier ||
            !scan_is_all(slice_of(student.account), SCAN_DIGITS))
            return error_set(err,
                             "line %u has no participant or ID; expected the grading worksheet of "
                             "a Moodle assignment, or the gradebook of Canvas",
                             table->rows.items[row].line);
        /* With anonymous submissions, only the status stands between the identifier and the grade. */
        text_append(&student.name, "%s", csv_at(table, row, roster->grade > 2));
        array_push(NULL, &roster->students, student);
    }
    if (column) return error_set(err, "a worksheet of Moodle has one assignment; remove --column");
    return maximum > 2 || error_set(err, "it has no maximum grade; set the assignment's grade type "
                                         "to points, and download the worksheet again");
}

/* --- reading --- */

bool roster_read(Roster *roster, Slice text, const char *column, Error *err)
{
    CsvTable *table = &roster->table;
    csv_read(table, text.chars, text.size);
    if (table->is_too_large) return error_set(err, "it is too large; export only this class");
    if (table->rows.count < 2) return error_set(err, "it lists no student; export it again");
    uint32_t id = find_column(table, "ID");
    roster->section = find_column(table, "Section");
    roster->is_canvas = (id == 1 || id == 2) && roster->section != NO_COLUMN;
    return roster->is_canvas ? read_canvas(roster, id, column, err)
                             : read_moodle(roster, column, err);
}

void roster_deinit(Roster *roster)
{
    for (uint32_t i = 0; i < roster->students.count; i++)
        text_deinit(&roster->students.items[i].name);
    array_deinit(NULL, &roster->students);
    csv_deinit(&roster->table);
}

const RosterStudent *roster_find(const Roster *roster, const char *account)
{
    for (uint32_t i = 0; roster && i < roster->students.count; i++) {
        if (strcmp(roster->students.items[i].account, account) == 0)
            return &roster->students.items[i];
    }
    return nullptr;
}

/* --- filling --- */

/* Appends the student's grade to *grade, or returns why the platform's `present` one stays. */
static const char *find_grade(const Roster *roster, const CsvTable *marks, const char *account,
                              const char *present, Text *grade)
{
    uint32_t accounts = find_column(marks, "account"), row = 0;
    uint64_t points, most;
    if (roster->is_canvas && (strcmp(present, "EX") == 0 || strcmp(present, "N/A") == 0))
        return "the student is excused, or does not have this assignment";
    for (uint32_t i = 1; i < marks->rows.count; i++) {
        if (strcmp(csv_at(marks, i, accounts), account) != 0) continue;
        if (row > 0) return "several rows of marks.csv have this account; delete all but one";
        row = i;
    }
    if (row == 0) return "no row of marks.csv has this account";
    if (!read_points(csv_at(marks, row, find_column(marks, "points")), &points) ||
        !read_points(csv_at(marks, row, find_column(marks, "of")), &most) || most == 0)
        return "enter numbers for \"points\" and \"of\" in marks.csv, and grade again";
    if (points == 0 && *present && !*csv_at(marks, row, find_column(marks, "files")))
        return "nothing was handed in, but the platform has a grade";
    if (points > most && !roster->is_canvas) return "Moodle takes no grade above the maximum";
    uint64_t scaled = (points * roster->maximum + most / 2) / most;
    text_append(grade, "%" PRIu64 ".%02" PRIu64, scaled / 100, scaled % 100);
    return nullptr;
}

/* Canvas would import the grades of all columns, so the other assignments are left out. Moodle imports its last column,
 * which has the teacher's comment or a time, so that gets no apostrophe. */
static void append_row(const Roster *roster, const CsvTable *table, uint32_t row, Text *out)
{
    uint32_t count = table->rows.items[0].count;
    for (uint32_t i = 0; i < count; i++) {
        const char *cell = csv_at(table, row, i);
        if (roster->is_canvas && i > roster->section && i != roster->grade) continue;
        if (i > 0) text_append(out, "%c", table->separator);
        if (strcmp(cell, "-") == 0 || (!roster->is_canvas && i == count - 1))
            csv_append_verbatim(out, cell);
        else quote_csv(out, slice_of(cell));
    }
    text_append(out, "\n");
}

void roster_fill(const Roster *roster, Slice marks, Text *out, Text *warnings)
{
    CsvTable points, filled;
    Text table = {}, grade = {};
    csv_read(&points, marks.chars, marks.size);
    csv_copy(&filled, &roster->table);
    for (uint32_t i = 0; i < roster->students.count; i++) {
        const RosterStudent *student = &roster->students.items[i];
        text_clear(&grade);
        const char *why = find_grade(roster, &points, student->account,
                                     csv_at(&filled, student->row, roster->grade), &grade);
        if (!why) csv_set(&filled, student->row, roster->grade, text_chars(&grade));
        else
            text_append(warnings, GRADEBOOK_UPLOAD_NAME " has no new grade for %s (%s): %s\n",
                        text_chars(&student->name), student->account, why);
    }
    for (uint32_t row = 0; row < filled.rows.count; row++) append_row(roster, &filled, row, &table);
    /* After a byte order mark, Canvas would not recognise this heading. */
    if (find_column(&filled, "LastName") == 0) text_append(out, "%s", text_chars(&table));
    else gradebook_encode(&table, out);
    csv_deinit(&points);
    csv_deinit(&filled);
    text_deinit(&table);
    text_deinit(&grade);
}
