/* program.c -- the Inspector for a real client (viz/scene/real.h): each node where it is connected, trouble
 * first, with one of its requests and what it got. */
#include "viz/panels/dock/dock.h"

#include "sim/trace/record.h"
#include "viz/scene/panel.h"
#include "viz/scene/real.h"
#include "viz/ui/label.h"
#include "viz/ui/table.h"

#include <stdio.h>
#include <stdlib.h>

#define COLUMNS 7u
#define PADDING 24.0f

static void fill_count(TableTexts *table, uint32_t column, TableTone tone, uint32_t count)
{
    char chars[16];
    snprintf(chars, sizeof(chars), "%u", count);
    table_fill(table, column, count > 0 ? tone : TABLE_FAINT, chars);
}

static void fill_answer(const Model *model, TableTexts *table, const RealNow *now, TraceText reply)
{
    Text text = {0};
    TableTone tone = TABLE_PLAIN;
    if (now->lost > 0) {
        text_append(&text, "%u connection%s lost", now->lost, now->lost == 1 ? "" : "s");
        tone = TABLE_DANGER;
    } else if (now->waiting > 0) {
        text_append(&text, "%u waiting for %.1f s", now->waiting, (double)now->waits / 1e9);
        tone = TABLE_DANGER;
    } else if (reply.size > 0) {
        talk_reply(model, reply, &text);
    }
    table_fill(table, 6, tone, text_chars(&text));
    text_deinit(&text);
}

static void add_row(const Scene *scene, TableTexts *table, const RealNow *now)
{
    TraceRecord record;
    char asked[80];
    trace_get(scene->model->trace, now->told->seq, &record);
    const TraceREAL_CLIENTS *told = &record.u.REAL_CLIENTS;
    table_fill(table, 0, TABLE_PLAIN, panel_host(scene->model, now->to));
    fill_count(table, 1, TABLE_PLAIN, now->connections);
    fill_count(table, 2, TABLE_PLAIN, now->answers);
    fill_count(table, 3, TABLE_PLAIN, now->redirects);
    fill_count(table, 4, TABLE_DANGER, now->errors);
    snprintf(asked, sizeof(asked), "%.*s%s%.*s", (int)told->from.size, told->from.chars,
             told->from.size > 0 ? ": " : "", (int)told->question.size, told->question.chars);
    table_fill(table, 5, TABLE_PLAIN, asked);
    fill_answer(scene->model, table, now, told->reply);
    table->rows++;
}

static uint32_t weight(const RealNow *now)
{
    return now->lost + now->waiting + now->errors > 0 ? 2 : now->redirects > 0;
}

/* Trouble first, then the busiest. */
static int compare(const void *a, const void *b)
{
    const RealNow *x = a, *y = b;
    if (weight(x) != weight(y)) return weight(x) > weight(y) ? -1 : 1;
    if (x->answers != y->answers) return x->answers > y->answers ? -1 : 1;
    return x->to < y->to ? -1 : x->to > y->to;
}

static void collect(const Scene *scene, HostId program, TableTexts *table)
{
    uint32_t count = 0, pairs = real_pairs(scene->ui), skip = scene->ui->dock_first;
    RealNow *rows = mem_alloc(NULL, (pairs + 1) * sizeof(*rows));
    for (uint32_t i = 0; i < pairs; i++)
        count +=
            real_now(scene->model, scene->ui, i, &rows[count]) && rows[count].program == program;
    qsort(rows, count, sizeof(*rows), compare);
    for (uint32_t i = skip; i < count && table->rows < TABLE_TEXTS_ROWS; i++)
        add_row(scene, table, &rows[i]);
    mem_free(NULL, rows, (pairs + 1) * sizeof(*rows));
}

void dock_program(const Scene *scene, Rect rect, HostId program)
{
    bool is_narrow = rect.w < 900;
    const TableColumn columns[COLUMNS] = {
        {.title = "node", .width = 42, .is_strong = true},
        {.title = "open", .width = 42},
        {.title = "req/s", .width = 50},
        {.title = "redirects", .width = 66},
        {.title = "errors", .width = 48},
        {.title = "request", .width = is_narrow ? 112 : 240, .is_strong = true},
        {.title = "reply"}};
    TableTexts *table = mem_alloc(NULL, sizeof(*table));
    table->columns = COLUMNS;
    collect(scene, program, table);
    if (table->rows > 0) dock_table(scene, rect, columns, table);
    else
        dock_sentence(scene, rect, "*%s* is a real client. It has no connection now.",
                      real_name(scene->ui, program));
    mem_free(NULL, table, sizeof(*table));
}
