/* html.c -- see html.h. */
#include "viz/cli/site/html.h"

#include <string.h>

/* A script that makes a page wait until Chromium has finished navigating to it, by reading document.cookie. Before
 * that, a local file gets an empty localStorage whose writes are silently lost. */
#define AWAIT_COMMIT_SCRIPT                                                                        \
    "<script>try{if(location.protocol==\"file:\")document.cookie}catch{}</script>\n"

/* Applies the reader's theme before the first paint (viz/web/player/theme.ts). */
#define THEME_SCRIPT                                                                               \
    "<script>try{document.documentElement.dataset.theme=new URLSearchParams(location.search)"      \
    ".get(\"theme\")||localStorage[\"slotscope theme\"]||\"\"}catch{}</script>\n"

void html_append_text(Text *out, const char *text)
{
    for (; *text != '\0'; text++) {
        switch (*text) {
        case '&': text_append(out, "&amp;"); break;
        case '<': text_append(out, "&lt;"); break;
        case '>': text_append(out, "&gt;"); break;
        case '"': text_append(out, "&quot;"); break;
        default: text_append_bytes(out, text, 1);
        }
    }
}

void html_append_attribute(Text *out, const char *name, const char *value)
{
    text_append(out, " %s=\"", name);
    html_append_text(out, value);
    text_append(out, "\"");
}

void html_append_href(Text *out, const char *name)
{
    static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    text_append(out, " href=\"");
    for (; *name != '\0'; name++) {
        if (strchr(plain, *name)) text_append_bytes(out, name, 1);
        else text_append(out, "%%%02X", (unsigned)(unsigned char)*name);
    }
    text_append(out, ".html\"");
}

void html_begin(Text *out, const char *language, const char *root_class, const char *title)
{
    text_append(out, "<!doctype html>\n<html");
    html_append_attribute(out, "lang", language);
    if (root_class) html_append_attribute(out, "class", root_class);
    /* Only pages that play a scenario (no root_class) extend under a phone's notch, as only their CSS allows for it. */
    text_append(out,
                ">\n<head>\n<meta charset=\"utf-8\">\n"
                "<meta name=\"viewport\" content=\"width=device-width%s\">\n<title>",
                root_class ? "" : ", viewport-fit=cover");
    html_append_text(out, title);
    text_append(out, " - Slotscope</title>\n" AWAIT_COMMIT_SCRIPT THEME_SCRIPT);
}

void html_begin_body(Text *out, const char *language, const char *body_class)
{
    text_append(out, "</head>\n<body");
    if (strcmp(language, HTML_ENGLISH) != 0) html_append_attribute(out, "lang", HTML_ENGLISH);
    if (body_class) html_append_attribute(out, "class", body_class);
    text_append(out, ">\n");
}

/* Each "<" is written as a JSON escape, so that no text in the run can end the <script> element. */
void html_append_run(Text *out, const cJSON *run)
{
    Text json = {0};
    json_print(run, JSON_ONE_LINE, &json);
    text_append(out, "<noscript>This page requires JavaScript.</noscript>\n"
                     "<script type=\"application/json\" id=\"run\">");
    for (const char *at = text_chars(&json); *at != '\0'; at++) {
        if (*at == '<') text_append(out, "\\u003c");
        else text_append_bytes(out, at, 1);
    }
    text_append(out, "</script>\n");
    text_deinit(&json);
}

void html_link_style(Text *out, const char *prefix, const char *file)
{
    text_append(out, "<link rel=\"stylesheet\" href=\"");
    html_append_text(out, prefix);
    text_append(out, "%s\">\n", file);
}

void html_link_script(Text *out, const char *prefix, const char *file)
{
    text_append(out, "<script src=\"");
    html_append_text(out, prefix);
    text_append(out, "%s\"></script>\n", file);
}

void html_end(Text *out)
{
    text_append(out, "</body>\n</html>\n");
}
