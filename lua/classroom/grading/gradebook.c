/* gradebook.c -- see gradebook.h. */
#include "lua/classroom/grading/gradebook.h"

#include "lua/classroom/grading/students.h"
#include "sim/base/text/quote.h"
#include "sim/base/text/utf8.h"

#include <string.h>

#define NAME_MAX_SIZE 120 /* bytes of a folder's name; file systems take 255 */

void gradebook_deinit(Gradebook *book)
{
    for (uint32_t i = 0; i < book->papers.count; i++) grade_report_deinit(&book->papers.items[i]);
    for (uint32_t i = 0; i < book->headings.count; i++) text_deinit(&book->headings.items[i]);
    array_deinit(NULL, &book->papers);
    array_deinit(NULL, &book->headings);
    array_deinit(NULL, &book->identity);
}

/* --- the table --- */

static void append_cell(Text *table, const Text *cell)
{
    quote_csv(table, (Slice){text_chars(cell), cell->size});
}

/* Excel takes a table for UTF-8 only with a mark in front. Without other letters it needs none, and older programs
 * would show it. */
static bool has_other_letters(const Text *text)
{
    for (uint32_t i = 0; i < text->size; i++) {
        if ((unsigned char)text->chars[i] >= 0x80) return true;
    }
    return false;
}

void gradebook_encode(const Text *table, Text *out)
{
    if (has_other_letters(table)) text_append(out, "\xef\xbb\xbf");
    text_append_bytes(out, text_chars(table), table->size);
}

char gradebook_separator(const Gradebook *book)
{
    return book->separator ? book->separator : ',';
}

void gradebook_table(const Gradebook *book, Text *out)
{
    static const GradeReport nobody;
    const GradeReport *first = book->papers.count > 0 ? &book->papers.items[0] : &nobody;
    char separator = gradebook_separator(book);
    Text table = {0};
    for (uint32_t i = 0; i < book->headings.count; i++) {
        append_cell(&table, &book->headings.items[i]);
        text_append(&table, "%c", separator);
    }
    for (uint32_t i = 0; i < first->marks.count; i++) {
        append_cell(&table, &first->marks.items[i].name);
        text_append(&table, "%c", separator);
    }
    text_append(&table, "points%cof%cnote", separator, separator);
    if (book->has_effort) text_append(&table, "%chints%ctries", separator, separator);
    if (book->has_accounts) text_append(&table, "%caccount", separator);
    text_append(&table, "\n");
    for (uint32_t i = 0; i < book->papers.count; i++) {
        const GradeReport *paper = &book->papers.items[i];
        for (uint32_t k = 0; k < book->headings.count; k++) {
            if (k < paper->about.count) append_cell(&table, &paper->about.items[k]);
            text_append(&table, "%c", separator);
        }
        for (uint32_t k = 0; k < first->marks.count; k++) {
            if (k < paper->marks.count && paper->marks.items[k].most > 0 &&
                !paper->marks.items[k].is_open)
                text_append(&table, "%u", paper->marks.items[k].points);
            text_append(&table, "%c", separator);
        }
        if (!grade_report_is_open(paper)) text_append(&table, "%u", grade_report_points(paper));
        text_append(&table, "%c%u%c", separator, grade_report_most(paper), separator);
        Text note = {0};
        text_append(&note, "%s%s%s", text_chars(&paper->note),
                    paper->note.size > 0 && paper->private_note.size > 0 ? "\n" : "",
                    text_chars(&paper->private_note));
        append_cell(&table, &note);
        text_deinit(&note);
        if (book->has_effort)
            text_append(&table, "%c%u%c%u", separator, paper->hints, separator, paper->tries);
        if (book->has_accounts) text_append(&table, "%c%s", separator, text_chars(&paper->account));
        text_append(&table, "\n");
    }
    gradebook_encode(&table, out);
    text_deinit(&table);
}

uint32_t gradebook_note_column(const Gradebook *book)
{
    uint32_t questions = book->papers.count > 0 ? book->papers.items[0].marks.count : 0;
    return book->headings.count + questions + 2;
}

/* Its headings end with "points,of,note", which "hints,tries" and "account" may follow. A heading may have
 * several lines. */
bool gradebook_is_table(const char *head)
{
    bool is_quoted = false;
    const char *end = head;
    for (; *end && (is_quoted || (*end != '\n' && *end != '\r')); end++) is_quoted ^= *end == '"';
    const size_t account = sizeof(",account") - 1;
    if ((size_t)(end - head) > account && memcmp(end - account + 1, "account", 7) == 0)
        end -= account;
    const size_t effort = sizeof(",hints,tries") - 1;
    if ((size_t)(end - head) > effort && memcmp(end - effort + 1, "hints", 5) == 0 &&
        memcmp(end - 5, "tries", 5) == 0)
        end -= effort;
    const size_t size = sizeof(",points,of,note") - 1;
    if ((size_t)(end - head) < size) return false;
    const char *at = end - size;
    return at[0] == at[7] && at[0] == at[10] && memcmp(at + 1, "points", 6) == 0 &&
           memcmp(at + 8, "of", 2) == 0 && memcmp(at + 11, "note", 4) == 0;
}

/* --- folders --- */

static void clean_name(const GradeReport *paper, Text *out)
{
    const char *name = text_chars(&paper->student);
    uint32_t size = utf8_prefix((Slice){name, paper->student.size}, NAME_MAX_SIZE);
    for (uint32_t i = 0; i < size; i++) {
        bool is_fine =
            (unsigned char)name[i] >= ' ' && name[i] != 127 && !strchr("/\\:*?\"<>|", name[i]);
        text_append_bytes(
            out, is_fine && !(i == 0 && (name[i] == '.' || name[i] == '-')) ? &name[i] : "_", 1);
    }
    while (out->size > 0 && (out->chars[out->size - 1] == ' ' || out->chars[out->size - 1] == '.'))
        text_cut(out, out->size - 1);
    if (out->size == 0) text_append(out, "_");
}

/* Some file systems ignore case and Unicode form, so the names are compared by their keys. */
static bool is_taken(const FolderNames *keys, const char *key)
{
    static const char *const reserved[] = {GRADEBOOK_TABLE_NAME, GRADEBOOK_MISSED_NAME,
                                           GRADEBOOK_UPLOAD_NAME, GRADEBOOK_EARLIER_NAME};
    for (size_t i = 0; i < ARRAY_LENGTH(reserved); i++) {
        if (strcmp(key, reserved[i]) == 0) return true;
    }
    for (uint32_t i = 0; i < keys->count; i++) {
        if (strcmp(text_chars(&keys->items[i]), key) == 0) return true;
    }
    return false;
}

/* All numbers up to the count of earlier papers with this name are taken. */
static uint32_t first_number(const Gradebook *book, uint32_t paper)
{
    uint32_t number = 1;
    const char *name = text_chars(&book->papers.items[paper].student);
    for (uint32_t i = 0; i < paper; i++)
        number += strcmp(text_chars(&book->papers.items[i].student), name) == 0;
    return number > 2 ? number : 2;
}

void gradebook_folders(const Gradebook *book, FolderNames *names)
{
    FolderNames keys = {0};
    for (uint32_t i = 0; i < book->papers.count; i++) {
        Text name = {0}, key = {0};
        clean_name(&book->papers.items[i], &name);
        student_key(text_chars(&name), &key);
        uint32_t size = name.size;
        for (uint32_t same = first_number(book, i); is_taken(&keys, text_chars(&key)); same++) {
            text_cut(&name, size);
            text_append(&name, " (%u)", same);
            text_clear(&key);
            student_key(text_chars(&name), &key);
        }
        array_push(NULL, names, name);
        array_push(NULL, &keys, key);
    }
    folder_names_deinit(&keys);
}

void folder_names_deinit(FolderNames *names)
{
    for (uint32_t i = 0; i < names->count; i++) text_deinit(&names->items[i]);
    array_deinit(NULL, names);
}
