/* talk.c -- see talk.h. */
#include "viz/scene/talk.h"

#include "viz/scene/panel.h"

#include <stdio.h>
#include <string.h>

#define ANSWER_CHARS 28

/* The node that has the address behind a redirection; "another node". */
static const char *node_at(const Model *model, const char *address)
{
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        Text text = {0};
        panel_address(model, (HostId)i, &text);
        bool is_it = strcmp(text_chars(&text), address) == 0;
        text_deinit(&text);
        if (is_it) return model->state.hosts.items[i].name;
    }
    return "another node";
}

static void error_words(const Model *model, const char *words, Text *out)
{
    bool is_moved = strncmp(words, "MOVED ", 6) == 0, is_ask = strncmp(words, "ASK ", 4) == 0;
    const char *last = strrchr(words, ' ');
    if ((is_moved || is_ask) && last)
        text_append(out, "%s %s", is_moved ? "MOVED to" : "ASK", node_at(model, last + 1));
    else text_append(out, "%.*s", (int)strcspn(words, " "), words);
}

void talk_reply(const Model *model, TraceText reply, Text *out)
{
    char words[120];
    bool has_kind = reply.size > 0 && strchr("+-:$_*", reply.chars[0]) != NULL;
    char kind = '\0';
    if (has_kind) kind = reply.chars[0];
    snprintf(words, sizeof(words), "%.*s", (int)reply.size - has_kind, reply.chars + has_kind);
    words[strcspn(words, "\n")] = '\0';
    bool is_long = strlen(words) > ANSWER_CHARS;
    if (kind == '-') error_words(model, words, out);
    else if (kind == '$') text_append(out, "\"%.*s%s\"", ANSWER_CHARS, words, is_long ? "…" : "");
    else if (kind == '_') text_append(out, "(nil)");
    else if (kind == '*') text_append(out, "%s values", words);
    else text_append(out, "%.*s%s", ANSWER_CHARS, words, is_long ? "…" : "");
}
