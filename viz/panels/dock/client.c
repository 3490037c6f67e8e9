/* client.c -- the Inspector for a machine of clients: what it asked, the latest first, and what it
 * got. It has no table of nodes: it believes what nodes tell it. */
#include "viz/panels/dock/dock.h"

#include "sim/base/text/duration.h"
#include "viz/scene/asked.h"
#include "viz/scene/panel.h"
#include "viz/ui/label.h"
#include "viz/ui/table.h"

#include <stdio.h>

#define COLUMNS   5u
#define LOOKED_AT 50000u /* events, for those of one client */

static void add_event(const Model *model, TableTexts *table, const ClientEvent *event)
{
    Text asked = {0}, answer = {0};
    char words[32];
    bool is_bad = event->operation.end == CLIENT_ERROR || event->operation.end == CLIENT_LOST;
    asked_question(model, event, &asked);
    asked_answer(model, event, &answer);
    panel_time(event->time, 3, words, sizeof(words));
    table_fill(table, 0, TABLE_PLAIN, words);
    table_fill(table, 1, TABLE_PLAIN, text_chars(&asked));
    table_fill(table, 2, TABLE_PLAIN,
               event->operation.to == HOST_NONE ? "-" : panel_host(model, event->operation.to));
    table_fill(table, 3, is_bad ? TABLE_DANGER : TABLE_PLAIN, text_chars(&answer));
    snprintf(words, sizeof(words), "%s",
             duration_text(asked_took(model, event), DURATION_MEASURED).chars);
    table_fill(table, 4, TABLE_PLAIN, words);
    table->rows++;
    text_deinit(&asked);
    text_deinit(&answer);
}

static void collect(const Scene *scene, HostId client, TableTexts *table)
{
    uint32_t end = 0, skip = scene->ui->dock_first;
    const RunIndex *index = scene->ui->index;
    if (index) run_index_clients(index, scene->model->state.seq, SIM_TIME_NEVER, &end);
    for (uint32_t n = 0; end-- > 0 && n < LOOKED_AT && table->rows < TABLE_TEXTS_ROWS; n++) {
        const ClientEvent *event = &index->clients.items[end];
        if (event->client != client || (skip > 0 && skip--)) continue;
        add_event(scene->model, table, event);
    }
}

void dock_client(const Scene *scene, Rect rect, HostId client)
{
    static const TableColumn columns[COLUMNS] = {
        {.title = "time", .width = 72},
        {.title = "request", .width = 180, .is_strong = true},
        {.title = "node", .width = 48},
        {.title = "reply"},
        {.title = "latency", .width = 80}};
    TableTexts *table = mem_alloc(NULL, sizeof(*table));
    table->columns = COLUMNS;
    collect(scene, client, table);
    if (table->rows > 0) dock_table(scene, rect, columns, table);
    else
        dock_sentence(scene, rect, "*%s* is a client. It has received no reply yet.",
                      panel_host(scene->model, client));
    mem_free(NULL, table, sizeof(*table));
}
