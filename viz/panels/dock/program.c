/* program.c -- the Inspector for a real client (viz/scene/real.h): each node where it is connected, trouble
 * first, with one of its requests and what it got. */
#include "viz/panels/dock/dock.h"

#include "sim/trace/record.h"
#include "viz/scene/real.h"

#include <stdlib.h>

static void draw_count(DockRow *row, Color color, uint32_t count)
{
    dock_cell(row, count > 0 ? color : dock_colors(row->scene)->text3, "%u", count);
}

static void draw_connection(DockRow row, const RealNow *now)
{
    const Model *model = row.scene->model;
    Color danger = dock_colors(row.scene)->danger_text;
    TraceRecord record;
    Text answer = {0};
    trace_get(model->trace, now->told->seq, &record);
    const TraceREAL_CLIENTS *told = &record.u.REAL_CLIENTS;
    dock_cell(&row, COLOR_NONE, "%s", panel_host(model, now->to));
    draw_count(&row, COLOR_NONE, now->connections);
    draw_count(&row, COLOR_NONE, now->answers);
    draw_count(&row, COLOR_NONE, now->redirects);
    draw_count(&row, danger, now->errors);
    dock_cell(&row, COLOR_NONE, "%.*s%s%.*s", (int)told->from.size, told->from.chars,
              told->from.size > 0 ? ": " : "", (int)told->question.size, told->question.chars);
    if (now->lost > 0)
        text_append(&answer, "%u connection%s lost", now->lost, now->lost == 1 ? "" : "s");
    else if (now->waiting > 0)
        text_append(&answer, "%u waiting for %.1f s", now->waiting, (double)now->waits / 1e9);
    else if (told->reply.size > 0) talk_reply(model, told->reply, &answer);
    dock_cell(&row, now->lost + now->waiting > 0 ? danger : COLOR_NONE, "%s", text_chars(&answer));
    text_deinit(&answer);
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

void dock_program(const Scene *scene, Rect rect, HostId program)
{
    const DockColumn columns[] = {
        {"node", 54, true},         {"open", 54, false},
        {"req/s", 64, false},       {"redirects", 84, false},
        {"errors", 60, false},      {"request", rect.w < 1150 ? 144 : 300, true},
        {"reply", DOCK_REST, false}};
    Rect room = rect_inset(rect, 15, 10);
    uint32_t count = 0, pairs = real_pairs(scene->ui), skip = scene->ui->dock_first;
    RealNow *rows = mem_alloc(NULL, (pairs + 1) * sizeof(*rows));
    for (uint32_t i = 0; i < pairs; i++)
        count +=
            real_now(scene->model, scene->ui, i, &rows[count]) && rows[count].program == program;
    qsort(rows, count, sizeof(*rows), compare);
    if (skip < count) dock_titles(scene, &room, columns);
    else
        dock_sentence(scene, rect, "*%s* is a real client. It has no connection now.",
                      real_name(scene->ui, program));
    for (uint32_t i = skip; i < count && room.h >= DOCK_LINE; i++)
        draw_connection(dock_row(scene, &room, columns), &rows[i]);
    mem_free(NULL, rows, (pairs + 1) * sizeof(*rows));
}
