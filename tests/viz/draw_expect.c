/* draw_expect.c -- see draw_expect.h. */
#include "tests/viz/draw_expect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

bool draw_is(const char *row, const DrawList *list, const char *want)
{
    Text got = {0};
    draw_dump(list, &got);
    bool is_same = strcmp(text_chars(&got), want) == 0;
    if (!is_same) printf("\n  %s:\n  got:\n%s  want:\n%s", row, text_chars(&got), want);
    text_deinit(&got);
    return is_same;
}

uint32_t draw_lines(const DrawList *list, const char *start)
{
    Text text = {0};
    draw_dump(list, &text);
    uint32_t count = 0;
    for (const char *line = text_chars(&text); *line != '\0';) {
        if (strncmp(line, start, strlen(start)) == 0) count++;
        const char *end = strchr(line, '\n');
        if (end == NULL) break;
        line = end + 1;
    }
    text_deinit(&text);
    return count;
}

uint32_t draw_occurs(const DrawList *list, const char *part)
{
    Text text = {0};
    draw_dump(list, &text);
    uint32_t count = 0;
    const char *at = strstr(text_chars(&text), part);
    for (; at != NULL; at = strstr(at + 1, part)) count++;
    text_deinit(&text);
    return count;
}

Point draw_text_at(const DrawList *list, const char *start)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        const char *chars = list->chars.items + item->first;
        bool fits = item->kind == DRAW_TEXT && item->count >= strlen(start) &&
                    strncmp(chars, start, strlen(start)) == 0;
        float side = item->align == ALIGN_LEFT ? 4 : item->align == ALIGN_RIGHT ? -4 : 0;
        if (fits) return (Point){item->rect.x + side, item->rect.y - 3};
    }
    printf("\n  no text begins with %s", start);
    CU_FAIL("the text");
    return (Point){-1, -1};
}

Rect draw_ink(const DrawList *list, const TextMetrics *metrics, const DrawItem *text)
{
    const char *chars = list->chars.items + text->first;
    float width = metrics->width(metrics->state, text->face, text->size, chars, text->count);
    float left = text->rect.x;
    if (text->align == ALIGN_CENTER) left -= width / 2;
    if (text->align == ALIGN_RIGHT) left -= width;
    return (Rect){left, text->rect.y - 0.73f * text->size, width, 0.73f * text->size};
}

void bench_init(UiBench *bench)
{
    *bench = (UiBench){.metrics = draw_metrics_plain()};
    bench->ui =
        (Ui){.list = &bench->list, .metrics = &bench->metrics, .theme = theme_get(THEME_DARK)};
}

void bench_deinit(UiBench *bench)
{
    draw_deinit(&bench->list);
}
