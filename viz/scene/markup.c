/* markup.c -- converts the narration of a script to and from rich-text markup; see markup.h. */
#include "viz/scene/markup.h"

#include "sim/base/text/emphasis.h"
#include "sim/base/resp/resp.h"
#include "viz/ui/rich.h"

#include <string.h>

static bool is_word(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-';
}

/* Returns true if the word names a host. Names without a digit, such as "one", never match, because they may be
 * ordinary words. */
static bool is_host(const Model *model, const char *chars, uint32_t size)
{
    bool has_digit = false;
    for (uint32_t i = 0; i < size; i++) has_digit |= chars[i] >= '0' && chars[i] <= '9';
    if (!has_digit || size >= sizeof(model->state.hosts.items[0].name)) return false;
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        const char *name = model->state.hosts.items[i].name;
        if (strncmp(name, chars, size) == 0 && name[size] == '\0') return true;
    }
    return false;
}

/* Appends the output of redis-cli as monospaced lines, with all markup characters escaped. */
static void cli_markup(TraceText text, Text *out)
{
    for (uint32_t i = 0; i < text.size;) {
        const char *from = text.chars + i, *stop = memchr(from, '\n', text.size - i);
        uint32_t size = stop ? (uint32_t)(stop - from) : text.size - i;
        uint32_t said = size > 0 && from[size - 1] == '\r' ? size - 1 : size;
        if (said > 0) text_append(out, "`");
        emphasis_escape((Slice){from, said}, out);
        text_append(out, "%s%s", said > 0 ? "`" : "", stop ? "\n" : "");
        i += size + (stop != NULL);
    }
}

void markup_narration(const Model *model, TraceText text, Text *out)
{
    if (resp_cli_is_shown((Slice){text.chars, text.size})) {
        cli_markup(text, out);
        return;
    }
    Text copy = {0};
    text_append_bytes(&copy, text.chars, text.size);
    EmphasisReader marks = {.start = text_chars(&copy)};
    for (const char *at = marks.start; *at != '\0';) {
        uint32_t size = 0;
        while (is_word(at[size])) size++;
        EmphasisReader ahead = marks;
        bool bold = !marks.close && is_host(model, at, size) &&
                    (at == marks.start || !strchr("*)", at[-1])) && /* not an operand */
                    (at[size] != '*' || emphasis_read_mark(&ahead, at + size) == 2);
        if (size == 0) size = emphasis_read_mark(&marks, at);
        if (size == 0) size = *at == '\\' && at[1] != '\0' ? 2 : 1;
        text_append(out, bold ? "*%.*s*" : "%.*s", (int)size, at);
        at += size;
    }
    text_deinit(&copy);
}

static void append_run(void *out, RichFace face, const char *chars)
{
    (void)face;
    for (; *chars; chars++) text_append_bytes(out, *chars == '\n' ? " " : chars, 1);
}

void markup_plain(TraceText text, Text *out)
{
    Text markup = {0};
    text_append_bytes(&markup, text.chars, text.size);
    rich_read(text_chars(&markup), append_run, out);
    text_deinit(&markup);
}

void markup_escape(const char *plain, Text *out)
{
    emphasis_escape(slice_of(plain), out);
}
