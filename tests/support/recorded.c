/* recorded.c -- reads and writes files of recorded scripts. */
#include "tests/support/recorded.h"

#include <stdio.h>
#include <string.h>

static void add_line(RecordedRows *all, Recorded *row, const char *line, uint32_t size)
{
    if (size >= 1 && line[0] == '>') {
        if (row->script.size > 0) text_append(&row->script, "\n");
        if (size > 2) text_append_bytes(&row->script, line + 2, size - 2);
    } else if (size >= 1 && line[0] == '<') {
        if (size > 2) text_append_bytes(&row->reply, line + 2, size - 2);
        array_push(NULL, &all->rows, *row);
        *row = (Recorded){0};
    } else {
        text_append(&row->notes, "%.*s\n", (int)size, line);
    }
}

bool recorded_read(RecordedRows *all, const char *path)
{
    char line[8192];
    Recorded row = {0};
    FILE *file = fopen(path, "r");
    *all = (RecordedRows){0};
    if (!file) return false;
    while (fgets(line, sizeof(line), file)) {
        uint32_t size = (uint32_t)strcspn(line, "\n");
        /* A script without a reply: it is not recorded yet. */
        if (row.script.size > 0 && line[0] != '>' && line[0] != '<') {
            array_push(NULL, &all->rows, row);
            row = (Recorded){0};
        }
        add_line(all, &row, line, size);
    }
    if (row.script.size > 0) array_push(NULL, &all->rows, row);
    else all->rest = row.notes;
    fclose(file);
    return true;
}

bool recorded_write(const RecordedRows *all, const char *path)
{
    FILE *file = fopen(path, "w");
    if (!file) return false;
    for (uint32_t i = 0; i < all->rows.count; i++) {
        const Recorded *row = &all->rows.items[i];
        fputs(text_chars(&row->notes), file);
        const char *line = text_chars(&row->script);
        for (size_t size; *line; line += size + (line[size] == '\n')) {
            size = strcspn(line, "\n");
            fprintf(file, size ? "> %.*s\n" : ">%.*s\n", (int)size, line);
        }
        fprintf(file, "< %s\n", text_chars(&row->reply));
    }
    fputs(text_chars(&all->rest), file);
    return fclose(file) == 0;
}

void recorded_free(RecordedRows *all)
{
    for (uint32_t i = 0; i < all->rows.count; i++) {
        text_deinit(&all->rows.items[i].notes);
        text_deinit(&all->rows.items[i].script);
        text_deinit(&all->rows.items[i].reply);
    }
    array_deinit(NULL, &all->rows);
    text_deinit(&all->rest);
}

void recorded_words(const Recorded *row, Slice words[RECORDED_WORDS])
{
    static const char *const others[] = {"EVAL", "", "2", "{t}a", "{t}b", "10", "abc", "2.5"};
    for (int i = 0; i < RECORDED_WORDS; i++) words[i] = slice_of(others[i]);
    words[1] = (Slice){text_chars(&row->script), row->script.size};
}

void recorded_escape(Slice bytes, Text *out)
{
    for (uint32_t i = 0; i < bytes.size; i++) {
        unsigned char c = (unsigned char)bytes.chars[i];
        if (c == '\r') text_append(out, "\\r");
        else if (c == '\n') text_append(out, "\\n");
        else if (c < 32 || c > 126 || c == '\\') text_append(out, "\\x%02x", c);
        else text_append(out, "%c", c);
    }
}
