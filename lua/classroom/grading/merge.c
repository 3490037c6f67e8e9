/* merge.c -- see merge.h. */
#include "lua/classroom/grading/merge.h"

#include "lua/classroom/grading/csv.h"
#include "lua/classroom/grading/students.h"
#include "sim/base/text/quote.h"

#include <stdlib.h>
#include <string.h>

#define ABSENT UINT32_MAX

typedef enum Version { EDITED, FRESH, BASE, VERSION_COUNT } Version;

/* One row or column of marks.csv, located in the three tables of the merge: edited, newly computed and original. */
typedef struct Match {
    uint32_t at[VERSION_COUNT]; /* index in the edited, new and original table; or ABSENT */
    bool is_dropped;
    bool is_repeated; /* its heading or student is not unique, so it is matched by order only */
    uint32_t group;   /* shared by rows of the same student, or columns of the same heading */
} Match;
typedef ARRAY_OF(Match) Matches;

typedef struct Key {
    Text text;
    Version version;
    uint32_t at;
} Key;
typedef ARRAY_OF(Key) Keys;

typedef struct Merge {
    const Gradebook *book;
    CsvTable tables[VERSION_COUNT];
    Matches columns, rows;
    Matches identity; /* the columns that identify a student */
    Text name, conflicts;
} Merge;

static const Match heading_row;

/* --- cells --- */

static bool has(const Match *match, Version version)
{
    return match->at[version] != ABSENT;
}

static const char *cell(const Merge *merge, Version version, const Match *row, const Match *column)
{
    return has(row, version)
               ? csv_at(&merge->tables[version], row->at[version], column->at[version])
               : "";
}

/* Strips what a spreadsheet may add or remove: a leading apostrophe, and the zeros of 007 or 7,00. */
static Slice normalize(const char *text)
{
    text += strspn(text, "'");
    uint32_t digits = (uint32_t)strspn(text, "0123456789");
    const char *rest = text + digits;
    if (*rest == '.' || *rest == ',') rest += 1 + strspn(rest + 1, "0");
    if (digits == 0 || *rest != '\0') return slice_of(text);
    for (; digits > 1 && *text == '0'; digits--) text++;
    return (Slice){text, digits};
}

static bool cell_changed(const Merge *merge, Version version, const Match *row, const Match *column)
{
    if (version == EDITED && !(has(row, EDITED) && has(column, EDITED))) return false;
    return !slice_equal(normalize(cell(merge, version, row, column)),
                        normalize(cell(merge, BASE, row, column)));
}

static bool row_changed(const Merge *merge, Version version, const Match *row)
{
    bool changed = has(row, version) != has(row, BASE);
    for (uint32_t i = 0; !changed && i < merge->columns.count; i++)
        changed = cell_changed(merge, version, row, &merge->columns.items[i]);
    return changed;
}

/* Returns whether grading again has changed any points in this row. Student data and notes are not compared. */
static bool points_changed(const Merge *merge, const Match *row)
{
    uint32_t note = gradebook_note_column(merge->book);
    for (uint32_t i = 0; i < merge->columns.count; i++) {
        const Match *column = &merge->columns.items[i];
        if (column->at[FRESH] >= merge->book->headings.count && column->at[FRESH] < note &&
            cell_changed(merge, FRESH, row, column))
            return true;
    }
    return false;
}

static Version newest(const Match *match)
{
    if (has(match, FRESH)) return FRESH;
    return has(match, EDITED) ? EDITED : BASE;
}

static const char *heading(const Merge *merge, const Match *column)
{
    return cell(merge, newest(column), &heading_row, column);
}

/* Returns the name of the row's student, which is valid until the next call. */
static const char *student(Merge *merge, const Match *row)
{
    text_clear(&merge->name);
    for (uint32_t i = 0; i < merge->identity.count; i++)
        text_append(&merge->name, "%s%s", i > 0 ? " " : "",
                    cell(merge, newest(row), row, &merge->identity.items[i]));
    return text_chars(&merge->name);
}

__attribute__((format(printf, 2, 3))) static void add_conflict(Merge *merge, const char *format,
                                                               ...)
{
    va_list args;
    Error line;
    va_start(args, format);
    error_vset(&line, format, args);
    va_end(args);
    quote_terminal(&merge->conflicts, slice_of(line.text), TERMINAL_LINE);
    text_append(&merge->conflicts, "\n");
}

/* --- matching --- */

static void extend_key(Key *key, const char *text)
{
    Slice part = normalize(text);
    text_append(&key->text, "%.*s\n", (int)part.size, part.chars);
}

static int compare_keys(const void *first, const void *second)
{
    const Key *a = first, *b = second;
    int order = strcmp(text_chars(&a->text), text_chars(&b->text));
    return order != 0 ? order : (a->at > b->at) - (a->at < b->at);
}

static int compare_positions(const void *first, const void *second)
{
    const Match *a = first, *b = second;
    for (Version version = 0; version < VERSION_COUNT; version++) {
        if (a->at[version] != b->at[version]) return a->at[version] < b->at[version] ? -1 : 1;
    }
    return 0;
}

/* Pairs up the rows (by student) or columns (by heading) of the edited, the new and the original table of grades, and
 * frees `keys`. *matches gets the order of the teacher's edited table, followed by what that table lacks. */
static void match_keys(Keys *keys, Matches *matches)
{
    if (keys->count > 0) qsort(keys->items, keys->count, sizeof(*keys->items), compare_keys);
    for (uint32_t i = 0; i < keys->count;) {
        const char *text = text_chars(&keys->items[i].text);
        uint32_t group = matches->count, seen[VERSION_COUNT] = {0};
        for (; i < keys->count && strcmp(text_chars(&keys->items[i].text), text) == 0; i++) {
            const Key *key = &keys->items[i];
            uint32_t index = group + seen[key->version]++;
            if (index >= matches->count)
                array_push(NULL, matches, (Match){.at = {ABSENT, ABSENT, ABSENT}, .group = group});
            matches->items[index].at[key->version] = key->at;
            matches->items[index].is_repeated = matches->items[group].is_repeated =
                matches->count > group + 1;
        }
    }
    if (matches->count > 0)
        qsort(matches->items, matches->count, sizeof(*matches->items), compare_positions);
    for (uint32_t i = 0; i < keys->count; i++) text_deinit(&keys->items[i].text);
    array_deinit(NULL, keys);
}

static bool identifies(const Gradebook *book, const Match *column)
{
    for (uint32_t i = 0; i < book->identity.count; i++) {
        if (book->identity.items[i] == column->at[FRESH]) return true;
    }
    return book->identity.count == 0 && column->at[FRESH] == 0;
}

static void match_columns(Merge *merge)
{
    Keys keys = {0};
    for (Version version = 0; version < VERSION_COUNT; version++) {
        const CsvTable *table = &merge->tables[version];
        for (uint32_t row = 0, at = 0; row < table->rows.count; row++) {
            for (; at < table->rows.items[row].used; at++) {
                Key key = {.version = version, .at = at};
                extend_key(&key, csv_at(table, 0, at));
                array_push(NULL, &keys, key);
            }
        }
    }
    match_keys(&keys, &merge->columns);
    for (uint32_t i = 0; i < merge->columns.count; i++) {
        if (identifies(merge->book, &merge->columns.items[i]))
            array_push(NULL, &merge->identity, merge->columns.items[i]);
    }
}

/* Returns the column of the platform's accounts if all three tables have it, and otherwise ABSENT. */
static uint32_t account_column(const Merge *merge, Version version)
{
    for (uint32_t i = 0; merge->book->has_accounts && i < merge->columns.count; i++) {
        const Match *column = &merge->columns.items[i];
        if (has(column, EDITED) && has(column, FRESH) && has(column, BASE) &&
            strcmp(heading(merge, column), "account") == 0)
            return column->at[version];
    }
    return ABSENT;
}

static void match_rows(Merge *merge)
{
    Keys keys = {0};
    for (Version version = 0; version < VERSION_COUNT; version++) {
        const CsvTable *table = &merge->tables[version];
        for (uint32_t at = 1; at < table->rows.count; at++) {
            Key key = {.version = version, .at = at};
            const char *account = csv_at(table, at, account_column(merge, version));
            extend_key(&key, account);
            for (uint32_t i = 0; !*account && i < merge->identity.count; i++)
                extend_key(&key, csv_at(table, at, merge->identity.items[i].at[version]));
            array_push(NULL, &keys, key);
        }
    }
    match_keys(&keys, &merge->rows);
}

/* Joins a student's new row with the old one if only the spelling of the name differs, as after a late submission. */
static void match_respelled_rows(Merge *merge)
{
    Keys keys = {0};
    Matches pairs = {0};
    Matches *rows = &merge->rows;
    for (uint32_t i = 0; i < rows->count; i++) {
        const Match *row = &rows->items[i];
        bool is_old = has(row, BASE) && !has(row, FRESH);
        if (row->is_repeated || !(is_old || (!has(row, BASE) && !has(row, EDITED)))) continue;
        Key key = {.version = is_old ? BASE : FRESH, .at = i};
        if (is_old && *csv_at(&merge->tables[BASE], row->at[BASE], account_column(merge, BASE)))
            continue;
        student_key(student(merge, row), &key.text);
        array_push(NULL, &keys, key);
    }
    match_keys(&keys, &pairs);
    for (uint32_t i = 0; i < pairs.count; i++) {
        const Match *pair = &pairs.items[i];
        if (pair->is_repeated || !has(pair, BASE) || !has(pair, FRESH)) continue;
        Match *added = &rows->items[pair->at[FRESH]];
        rows->items[pair->at[BASE]].at[FRESH] = added->at[FRESH];
        added->at[FRESH] = ABSENT;
        added->is_dropped = true;
    }
    array_deinit(NULL, &pairs);
}

/* --- decisions --- */

static bool has_added(const Matches *matches)
{
    for (uint32_t i = 0; i < matches->count; i++) {
        if (has(&matches->items[i], EDITED) && !has(&matches->items[i], BASE)) return true;
    }
    return false;
}

static bool is_deleted(const Match *match)
{
    return has(match, BASE) && !has(match, EDITED);
}

static bool settle_column(Merge *merge, Match *column, Error *err)
{
    const char *name = heading(merge, column);
    bool is_everywhere = has(column, BASE) && has(column, EDITED) && has(column, FRESH);
    if (!is_everywhere && identifies(merge->book, column))
        return error_set(
            err, "its first row lacks the heading \"%s\", which identifies the students", name);
    if (!is_everywhere && column->is_repeated && *name)
        return error_set(err, "several columns have the heading \"%s\"", name);
    column->is_dropped = has(column, BASE) && !is_everywhere;
    /* The teacher might have renamed this column (it is gone, and one was added). Restore it, to show updates. */
    if (is_deleted(column) && has(column, FRESH) && has_added(&merge->columns)) {
        column->is_dropped = false;
        add_conflict(
            merge, "the column \"%s\" is added again, since a renamed column is not updated", name);
    }
    return true;
}

static bool group_changed(const Merge *merge, Version version, uint32_t group)
{
    for (uint32_t i = 0; i < merge->rows.count; i++) {
        if (merge->rows.items[i].group == group &&
            row_changed(merge, version, &merge->rows.items[i]))
            return true;
    }
    return false;
}

static bool check_edits(Merge *merge, const Match *row, Error *err)
{
    bool has_new_points = points_changed(merge, row);
    for (uint32_t i = 0; i < merge->columns.count; i++) {
        const Match *column = &merge->columns.items[i];
        if (!cell_changed(merge, EDITED, row, column)) continue;
        const char *name = student(merge, row), *title = heading(merge, column),
                   *edit = cell(merge, EDITED, row, column);
        if (*edit == '=')
            return error_set(err, "%s has a formula in \"%s\", whose references might shift", name,
                             title);
        if (column->is_dropped)
            return error_set(err, "%s has an edit in \"%s\", and that column no longer exists",
                             name, title);
        if (!has(row, FRESH) || identifies(merge->book, column)) continue;
        if (cell_changed(merge, FRESH, row, column))
            add_conflict(
                merge,
                "%s, \"%s\": your \"%s\" stays, but the result changed from \"%s\" to \"%s\"", name,
                title, edit, cell(merge, BASE, row, column), cell(merge, FRESH, row, column));
        else if (has_new_points)
            add_conflict(merge,
                         "%s, \"%s\": your \"%s\" stays, but other points in this row changed",
                         name, title, edit);
    }
    return true;
}

static bool settle_row(Merge *merge, Match *row, Error *err)
{
    const char *name = student(merge, row);
    bool is_edited = row_changed(merge, EDITED, row);
    if (row->is_repeated && is_edited && group_changed(merge, FRESH, row->group))
        return error_set(err, "%s has several rows, with both edits and new results", name);
    if (is_deleted(row)) {
        if (has(row, FRESH) && has_added(&merge->rows))
            return error_set(err, "the row of %s is missing, and may have been renamed", name);
        row->is_dropped = !has(row, FRESH) || !points_changed(merge, row);
        if (has(row, FRESH))
            add_conflict(merge, "%s: the row that you deleted is %s", name,
                         row->is_dropped ? "left out" : "added again, with new points");
    } else if (has(row, BASE) && !has(row, FRESH)) {
        row->is_dropped = !is_edited;
        if (is_edited)
            add_conflict(merge, "%s is no longer graded, but your edited row stays", name);
    }
    return check_edits(merge, row, err);
}

/* --- files --- */

/* Appends a CSV cell. quote_csv may prefix an apostrophe so that spreadsheets see no formula; the teacher's edits and
 * cells that already begin with an apostrophe do not get one. */
static void append_cell(Text *out, const char *text, bool is_edit)
{
    if (is_edit || *text == '\'') csv_append_verbatim(out, text);
    else quote_csv(out, slice_of(text));
}

static void append_row(const Merge *merge, const Match *row, Text *out)
{
    char separator = merge->tables[EDITED].separator;
    if (separator == '|') separator = ','; /* quote_csv does not quote cells that contain '|' */
    for (uint32_t i = 0, count = 0; i < merge->columns.count; i++) {
        const Match *column = &merge->columns.items[i];
        if (column->is_dropped) continue;
        bool is_edit = cell_changed(merge, EDITED, row, column);
        if (count++ > 0) text_append(out, "%c", separator);
        append_cell(out, cell(merge, is_edit ? EDITED : newest(row), row, column), is_edit);
    }
    text_append(out, "\n");
}

static void append_table(const Merge *merge, Text *out)
{
    Text table = {0};
    append_row(merge, &heading_row, &table);
    for (uint32_t i = 0; i < merge->rows.count; i++) {
        if (!merge->rows.items[i].is_dropped) append_row(merge, &merge->rows.items[i], &table);
    }
    gradebook_encode(&table, out);
    text_deinit(&table);
}

static bool read_table(CsvTable *table, Slice text, Error *err)
{
    csv_read(table, text.chars, text.size);
    if (table->rows.count == 0) return error_set(err, "it is empty");
    if (table->is_too_large) return error_set(err, "it is too large");
    for (uint32_t i = 0; i < table->rows.count; i++) {
        if (table->rows.items[i].has_open_quote)
            return error_set(err, "line %u has an unclosed quotation mark",
                             table->rows.items[i].line);
    }
    return true;
}

bool gradebook_merge(const Gradebook *book, Slice base, Slice edited, Text *out, Text *conflicts,
                     Error *err)
{
    Merge merge = {.book = book};
    Text fresh = {0};
    gradebook_table(book, &fresh);
    bool ok = read_table(&merge.tables[EDITED], edited, err) &&
              read_table(&merge.tables[BASE], base, err) &&
              read_table(&merge.tables[FRESH], slice_of(text_chars(&fresh)), err);
    if (ok) match_columns(&merge);
    for (uint32_t i = 0; ok && i < merge.columns.count; i++)
        ok = settle_column(&merge, &merge.columns.items[i], err);
    if (ok) match_rows(&merge);
    if (ok) match_respelled_rows(&merge);
    for (uint32_t i = 0; ok && i < merge.rows.count; i++)
        ok = settle_row(&merge, &merge.rows.items[i], err);
    if (ok) {
        append_table(&merge, out);
        text_append(conflicts, "%s", text_chars(&merge.conflicts));
    }
    for (Version version = 0; version < VERSION_COUNT; version++)
        csv_deinit(&merge.tables[version]);
    array_deinit(NULL, &merge.columns);
    array_deinit(NULL, &merge.rows);
    array_deinit(NULL, &merge.identity);
    text_deinit(&merge.name);
    text_deinit(&merge.conflicts);
    text_deinit(&fresh);
    return ok;
}
