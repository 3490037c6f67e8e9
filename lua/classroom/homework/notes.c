/* notes.c -- notes and errors about a student's files (homework.h). */
#include "lua/classroom/homework/homework.h"
#include "sim/base/text/quote.h"

#include <string.h>

static void append_once(Text *lines, const char *place, const char *message)
{
    Text line = {0};
    bool is_new = true;
    quote_terminal(&line, slice_of(place), TERMINAL_LINE);
    if (*place) text_append(&line, ": ");
    quote_terminal(&line, slice_of(message), TERMINAL_LINE);
    for (const char *at = text_chars(lines); is_new && *at;) {
        size_t size = strcspn(at, "\n");
        is_new = size != line.size || strncmp(at, text_chars(&line), size) != 0;
        at += size + (at[size] == '\n');
    }
    if (is_new) text_append(lines, "%s%s", lines->size > 0 ? "\n" : "", text_chars(&line));
    text_deinit(&line);
}

void homework_note(Student *student, const char *path, const char *format, ...)
{
    va_list args;
    Error line;
    va_start(args, format);
    error_vset(&line, format, args);
    va_end(args);
    append_once(&student->paper.note, "", line.text);
    append_once(&student->notices, path, line.text);
}

void homework_note_privately(Student *student, const char *line)
{
    append_once(&student->paper.private_note, "", line);
    append_once(&student->notices, "", line);
}

void homework_error(GradeReport *paper, const char *path, const char *format, ...)
{
    va_list args;
    Error line;
    va_start(args, format);
    error_vset(&line, format, args);
    va_end(args);
    append_once(&paper->note, "", line.text);
    append_once(&paper->errors, path, line.text);
}

void homework_note_missing(const Homework *homework, Student *student)
{
    Text line = {0};
    for (uint32_t i = 0; i < student->work.count; i++) {
        const Assigned *scenario = &homework->scenarios->items[i];
        if (student->work.items[i].is_handed_in ||
            work_score(&scenario->blank, &scenario->questions).maximum == 0)
            continue;
        text_append(&line, "%s%s", line.size > 0 ? ", " : "not handed in: ",
                    text_chars(&scenario->blank.scenario));
    }
    if (line.size > 0) {
        append_once(&student->paper.note, "", text_chars(&line));
        append_once(&student->notices, "", text_chars(&line));
    }
    text_deinit(&line);
}
