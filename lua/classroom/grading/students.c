/* students.c -- see students.h. */
#include "lua/classroom/grading/students.h"

#include "lua/classroom/grading/words.h"
#include "sim/base/mem.h"
#include "sim/base/slice.h"
#include "sim/base/text/scan.h"

#include <string.h>
#include <utf8proc.h>

/* --- names --- */

/* Appends the words in lower case, with single spaces. Case folding is avoided: it would turn a sharp s into "ss". */
static void append_lower_words(const int32_t *codes, utf8proc_ssize_t count, Text *key)
{
    uint32_t start = key->size;
    for (utf8proc_ssize_t i = 0; i < count; i++) {
        uint8_t bytes[4];
        if (codes[i] == ' ') continue;
        if (key->size > start && codes[i - 1] == ' ') text_append(key, " ");
        utf8proc_ssize_t size = utf8proc_encode_char(utf8proc_tolower(codes[i]), bytes);
        text_append_bytes(key, bytes, (uint32_t)size);
    }
}

void student_key(const char *name, Text *key)
{
    const utf8proc_option_t form =
        UTF8PROC_NULLTERM | UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_IGNORE | UTF8PROC_STRIPCC;
    utf8proc_ssize_t count = utf8proc_decompose((const uint8_t *)name, 0, NULL, 0, form);
    if (count < 0) text_append(key, "%s", name); /* a name that is not UTF-8 is used as it is */
    if (count <= 0) return;
    size_t size = ((size_t)count + 1) * sizeof(int32_t);
    int32_t *codes = mem_alloc(NULL, size);
    utf8proc_decompose((const uint8_t *)name, 0, codes, count, form);
    append_lower_words(codes, utf8proc_normalize_utf32(codes, count, form), key);
    mem_free(NULL, codes, size);
}

/* --- paths --- */

/* Recognises names that cannot be a student's, such as "exam", "my exam (2)", "Submission attachment(s)" and ".". */
static bool is_generic(Slice name)
{
    static const char words[] = "exam|exams|record|records|submission|submissions|attachment|"
                                "attachments|attempt|answer|answers|solution|file|files|final|"
                                "slotscope|seed|copy|txt|s|klausur|prüfung|abgabe|abgaben|examen";
    Text raw = {0}, folded = {0};
    for (uint32_t i = 0; i < name.size; i++)
        text_append(&raw, "%c", scan_is_digit(name.chars[i]) ? ' ' : name.chars[i]);
    words_fold(text_chars(&raw), &folded);
    bool has_word = words_contain_any(text_chars(&folded), words), is_all = true;
    for (const char *at = text_chars(&folded); *at; at += *at == ' ') {
        text_clear(&raw);
        text_append_bytes(&raw, at, (uint32_t)strcspn(at, " "));
        is_all &=
            words_are_any(text_chars(&raw), words) || words_are_any(text_chars(&raw), "my|am");
        at += raw.size;
    }
    text_deinit(&raw);
    text_deinit(&folded);
    for (uint32_t i = 0; i < name.size && !has_word; i++) {
        if (name.chars[i] != '.') return false;
    }
    return is_all;
}

/* Returns the file's name without its extension. The "mueller" of "anna.mueller" is not an extension. */
static Slice stem_of(const char *path)
{
    const char *name = text_file_name(path), *dot = strrchr(name, '.');
    bool is_extension = dot && dot > name &&
                        (strlen(dot) <= 4 || words_are_any(dot, ".text|.exam|.docx|.record|.json"));
    return is_extension ? (Slice){name, (uint32_t)(dot - name)} : slice_of(name);
}

/* Returns the path up to its innermost folder whose name could be a student's, unlike "exams" or "submissions". */
static Slice folder_of(const char *path)
{
    const char *end = text_file_name(path);
    while (end > path) {
        const char *start = --end;
        while (start > path && start[-1] != '/') start--;
        if (!is_generic((Slice){start, (uint32_t)(end - start)})) break;
        end = start;
    }
    return (Slice){path, (uint32_t)(end - path)};
}

/* Returns the part of a folder's path that names a student. That is the last component, unless other folders share it:
 * of "class/Anna/work" and "class/Ben/work", it is "Anna" and "Ben". */
static Slice folder_name(const char *const *paths, uint32_t count, Slice folder)
{
    uint32_t start = folder.size;
    while (start > 0 && folder.chars[start - 1] != '/') start--;
    Slice name = {folder.chars + start, folder.size - start};
    for (uint32_t i = 0; i < count && start > 1; i++) {
        Slice other = folder_of(paths[i]);
        if (slice_equal(other, folder) || other.size <= name.size ||
            memcmp(other.chars + other.size - name.size - 1, name.chars - 1, name.size + 1) != 0)
            continue;
        uint32_t same = 0;
        while (same < start - 1 && same < other.size && other.chars[same] == folder.chars[same])
            same++;
        while (same > 0 && folder.chars[same - 1] != '/') same--;
        return (Slice){folder.chars + same, start - 1 - same};
    }
    return name;
}

static bool append_moodle_name(const char *path, Text *out)
{
    const char *end = strstr(path, "_assignsubmission_"), *start;
    if (!end) return false;
    while (end > path && scan_is_digit(end[-1])) end--;
    if (end > path && end[-1] == '_') end--;
    for (start = end; start > path && start[-1] != '/';) start--;
    text_append_bytes(out, start, (uint32_t)(end - start));
    return end > start;
}

/* Guesses whether each student has a folder: every folder has one file, and some file names are generic or repeated. */
static bool has_folder_each(const char *const *paths, uint32_t count)
{
    bool is_nameless = false;
    for (uint32_t i = 0; i < count; i++) {
        Slice folder = folder_of(paths[i]), stem = stem_of(paths[i]);
        is_nameless |= is_generic(stem);
        for (uint32_t k = 0; k < i; k++) {
            bool is_same = strncmp(paths[k], folder.chars, folder.size) == 0 &&
                           slice_equal(folder_of(paths[k]), folder);
            if (is_same) return false;
            is_nameless |= slice_equal(stem_of(paths[k]), stem);
        }
    }
    return is_nameless;
}

void student_of_path(const char *const *paths, uint32_t count, uint32_t which, Text *out)
{
    const char *path = paths[which];
    if (append_moodle_name(path, out)) return;
    Slice stem = stem_of(path), folder = folder_of(path);
    bool is_repeated = false, has_other_folders = count == 1;
    for (uint32_t i = 0; i < count; i++) {
        if (slice_equal(folder_of(paths[i]), folder)) continue;
        has_other_folders = true;
        is_repeated |= slice_equal(stem_of(paths[i]), stem);
    }
    Slice name = folder_name(paths, count, folder);
    bool is_by_folder = has_other_folders && (is_generic(stem) || has_folder_each(paths, count));
    if (name.size > 0 && (is_by_folder || is_repeated))
        text_append_bytes(out, name.chars, name.size);
    if (name.size > 0 && is_by_folder) return;
    if (name.size > 0 && is_repeated) text_append(out, "/");
    text_append_bytes(out, stem.chars, stem.size);
}
