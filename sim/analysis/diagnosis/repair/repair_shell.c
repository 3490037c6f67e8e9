/* repair_shell.c -- see repair_shell.h. */
#include "sim/analysis/diagnosis/repair/repair_shell.h"

#include "sim/base/array.h"
#include "sim/base/text/quote.h"

#include <ctype.h>
#include <string.h>

#define WORDS_PER_LINE 8
#define OPENING_LINES  30 /* the most lines of the heading and the main function */
#define FRAME_LINES    5  /* those of them that shell_finish adds to the body */

static const uint8_t helpers_text[] = {
#embed "sim/analysis/diagnosis/repair/repair_helpers.sh" suffix(, 0)
};

/* --- the helper functions --- */

/* A function of repair_helpers.sh, as pointers to its lines in helpers_text. */
typedef struct Helper {
    const char *comment, *first, *last;
    Slice name;
    bool is_used;
} Helper;
typedef ARRAY_OF(Helper) Helpers;

static bool is_name_character(char c)
{
    return isalnum((unsigned char)c) || c == '_';
}

static bool is_comment(const char *line)
{
    return line[strspn(line, " ")] == '#' && line[strspn(line, " ") + 1] == ' ';
}

static Slice line_at(const char *line)
{
    return (Slice){line, (uint32_t)strcspn(line, "\n")};
}

static const char *next_line(const char *line)
{
    const char *end = line + line_at(line).size;
    return *end == '\n' ? end + 1 : end;
}

/* A definition begins with "NAME() {" and ends with "}", both in the first column. */
static Helpers find_helpers(void)
{
    Helpers helpers = {0};
    Helper next = {0};
    for (const char *line = (const char *)helpers_text; *line != '\0'; line = next_line(line)) {
        if (next.name.size == 0 && line[0] == '\n') next.comment = line + 1;
        if (is_name_character(line[0])) {
            next.first = line;
            next.name = (Slice){line, (uint32_t)strcspn(line, "(")};
        } else if (line[0] == '}') {
            next.last = line;
            array_push(NULL, &helpers, next);
            next = (Helper){0};
        }
    }
    return helpers;
}

/* Marks the helpers that the code names as used, and those that they name in turn. */
static void mark_used(Helpers *helpers, Slice code)
{
    for (const char *at = code.chars; at < code.chars + code.size;) {
        Slice word = {at, 0};
        while (is_name_character(at[word.size])) word.size++;
        at += word.size > 0 ? word.size : 1;
        if (!memchr(word.chars, '_', word.size)) continue;
        for (uint32_t i = 0; i < helpers->count; i++) {
            Helper *helper = &helpers->items[i];
            if (helper->is_used || !slice_equal(helper->name, word)) continue;
            helper->is_used = true;
            for (const char *line = helper->first; line < helper->last; line = next_line(line)) {
                if (!is_comment(line)) mark_used(helpers, line_at(line));
            }
        }
    }
}

static void append_comment(Text *out, Slice comment)
{
    text_append(out, "  : ");
    quote_shell(out, comment);
    text_append(out, "\n");
}

static void append_helper(Text *out, const Helper *helper)
{
    text_append(out, "\n");
    for (const char *line = helper->comment; line <= helper->last; line = next_line(line)) {
        int size = (int)line_at(line).size;
        if (line < helper->first) append_comment(out, line_at(line + strlen("# ")));
        else if (!is_comment(line)) text_append(out, "%s%.*s\n", size > 0 ? "  " : "", size, line);
    }
}

/* --- the script --- */

Text *shell_line(Shell *shell)
{
    shell->words = 0;
    text_append(&shell->body, "\n%*s", 2 * (int)(shell->depth + 2), "");
    return &shell->body;
}

Text *shell_call(Shell *shell, const char *helper)
{
    text_append(shell_line(shell), "%s ", helper);
    return &shell->body;
}

Text *shell_word(Shell *shell)
{
    if (shell->words > 0)
        text_append(&shell->body, "%s", shell->words % WORDS_PER_LINE == 0 ? " \\\n        " : " ");
    shell->words++;
    return &shell->body;
}

bool shell_extract(Shell *shell, uint32_t start, const char *name, const char *comment)
{
    if (shell->body.size == start) return false;
    text_append(&shell->functions, "\n");
    append_comment(&shell->functions, slice_of(comment));
    text_append(&shell->functions, "  %s() {%s\n  }\n", name, shell->body.chars + start);
    text_cut(&shell->body, start);
    text_append(shell_line(shell), "%s", name);
    return true;
}

bool shell_has_room(const Shell *shell, uint32_t more)
{
    uint32_t lines = FRAME_LINES + more;
    for (uint32_t i = 0; i < shell->body.size; i++) lines += shell->body.chars[i] == '\n';
    return lines <= OPENING_LINES;
}

void shell_finish(Shell *shell, const char *title, Text *out)
{
    static const char ending[] = "  start_repair\n"
                                 "  run_repair\n"
                                 "  echo 'All steps have succeeded. The script has not checked "
                                 "whether keys are missing or outdated.'\n)";
    Helpers helpers = find_helpers();
    mark_used(&helpers, slice_of(text_chars(&shell->body)));
    mark_used(&helpers, slice_of(text_chars(&shell->functions)));
    mark_used(&helpers, slice_of(ending));
    text_append(out, "(\n  : %s\n", title);
    append_comment(out, slice_of("Back up the cluster first. The checks and the helper functions "
                                 "follow these steps."));
    text_append(out, "  run_repair() {%s\n  }\n%s", text_chars(&shell->body),
                text_chars(&shell->functions));
    for (uint32_t i = 0; i < helpers.count; i++) {
        if (helpers.items[i].is_used) append_helper(out, &helpers.items[i]);
    }
    text_append(out, "\n  program=%s tls=%s\n%s", shell->program, shell->is_tls ? "--tls" : "",
                ending);
    array_deinit(NULL, &helpers);
    text_deinit(&shell->body);
    text_deinit(&shell->functions);
}
