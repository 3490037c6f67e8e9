/* client.c -- the Inspector for a machine of clients: what it asked, the latest first, and what it
 * got. It has no table of nodes: it believes what nodes tell it. */
#include "viz/panels/dock/dock.h"

#include "sim/base/text/duration.h"
#include "viz/scene/asked.h"

#include <math.h>

#define LOOKED_AT 50000U /* events, for those of one client */

static void draw_request(DockRow row, const ClientEvent *event)
{
    const Model *model = row.scene->model;
    Text asked = {0}, answer = {0};
    char time[32];
    bool is_bad = event->operation.end == CLIENT_ERROR || event->operation.end == CLIENT_LOST;
    asked_question(model, event, &asked);
    asked_answer(model, event, &answer);
    panel_time(event->time, 3, time, sizeof(time));
    dock_cell(&row, COLOR_NONE, "%s", time);
    dock_cell(&row, COLOR_NONE, "%s", text_chars(&asked));
    dock_cell(&row, COLOR_NONE, "%s",
              event->operation.to == HOST_NONE ? "-" : panel_host(model, event->operation.to));
    dock_cell(&row, is_bad ? dock_colors(row.scene)->danger_text : COLOR_NONE, "%s",
              text_chars(&answer));
    dock_cell(&row, COLOR_NONE, "%s",
              duration_text(asked_took(model, event), DURATION_MEASURED).chars);
    text_deinit(&asked);
    text_deinit(&answer);
}

void dock_client(const Scene *scene, Rect rect, HostId client)
{
    Rect room = rect_inset(rect, 15, 10);
    float shared = fmaxf(room.w - 240, 0);
    const DockColumn columns[] = {{"time", 92, false},
                                  {"request", shared / 2, true},
                                  {"node", 58, false},
                                  {"reply", shared / 2, false},
                                  {"latency", DOCK_REST, false}};
    uint32_t end = 0, skip = scene->ui->dock_first, shown = 0;
    const RunIndex *index = scene->ui->index;
    if (index) run_index_clients(index, scene->model->state.seq, SIM_TIME_NEVER, &end);
    for (uint32_t n = 0; end-- > 0 && n < LOOKED_AT && room.h >= DOCK_LINE; n++) {
        const ClientEvent *event = &index->clients.items[end];
        if (event->client != client || (skip > 0 && skip--)) continue;
        if (shown++ == 0) dock_titles(scene, &room, columns);
        draw_request(dock_row(scene, &room, columns), event);
    }
    if (shown == 0)
        dock_sentence(scene, rect, "*%s* is a client. It has received no reply yet.",
                      panel_host(scene->model, client));
}
