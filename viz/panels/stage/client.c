/* client.c -- how the last second went for a simulated client; the box and the labels of a real one.
 *
 * All comes from what the clients got, so nothing is shown before the client knows it. */
#include "viz/panels/stage/client.h"

#include "viz/scene/measured.h"

#include "viz/ui/control.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define WINDOW      SIM_SEC
#define TOKEN       8.0f
#define BOX_RADIUS  7.0f
#define SILENT_MOST (10 * SIM_SEC) /* after that it has probably ended */
#define LOOKED_AT   20000u         /* events, for the last one of a client */

typedef struct Tally { /* of one client, in the last second */
    HostId client;
    uint32_t ok, redirects, errors;
} Tally;

static void count_event(Tally *tally, const ClientEvent *event)
{
    if (event->operation.end == CLIENT_OK) tally->ok++;
    else if (event->operation.end == CLIENT_REDIRECT) tally->redirects++;
    else tally->errors++;
}

/* The events of the last second; index of the first, and of the one after the last. */
static uint32_t window(const Stage *stage, uint32_t *end)
{
    const RunIndex *index = stage->state->index;
    SimTime now = stage->model->time;
    *end = 0;
    if (!index) return 0;
    return run_index_clients(index, stage->model->state.seq, now > WINDOW ? now - WINDOW : 0, end);
}

static Tally tally_of(const Stage *stage, HostId client)
{
    Tally tally = {.client = client};
    uint32_t end;
    for (uint32_t i = window(stage, &end); i < end; i++) {
        const ClientEvent *event = &stage->state->index->clients.items[i];
        if (event->client == client) count_event(&tally, event);
    }
    return tally;
}

/* Whether a client has asked for something since it got that: a workload does, unless it rests. */
static bool has_asked_since(const Stage *stage, const ClientEvent *event)
{
    const RunIndex *index = stage->state->index;
    uint64_t now = stage->model->state.seq;
    if (event->operation.is_workload) {
        const IndexEntry *last = run_index_last(&index->rests, now, event->client);
        return !last || !last->is_end;
    }
    for (uint32_t i = array_until(&index->calls, now); i-- > 0;) {
        const IndexEntry *entry = &index->calls.items[i];
        if (entry->seq <= event->seq) return false;
        if (entry->host == event->client && !entry->is_end) return true;
    }
    return false;
}

/* The last thing that a client got, when that was a while ago; NULL: it gets answers, never did, or
 * asks nothing. */
static const ClientEvent *before_silence(const Stage *stage, HostId client)
{
    uint32_t end;
    window(stage, &end);
    SimTime now = stage->model->time;
    for (uint32_t n = 0; end-- > 0 && n < LOOKED_AT; n++) {
        const ClientEvent *event = &stage->state->index->clients.items[end];
        if (event->time + SILENT_MOST < now) return NULL;
        if (event->client != client) continue;
        return event->time + WINDOW < now && has_asked_since(stage, event) ? event : NULL;
    }
    return NULL;
}

Rect stage_client_box(const Stage *stage, HostId client)
{
    return stage->plan->programs[client - REAL_FIRST];
}

/* ---- what went wrong ---- */

/* Nodes, clients and other words are not covered. */
static bool is_free(const Stage *stage, const StageWords *covered, Rect rect)
{
    bool inside = rect.x >= stage->rect.x + 4 && rect_right(rect) <= rect_right(stage->rect) - 4 &&
                  rect.y >= stage->rect.y;
    if (rect_meets_any(rect, covered->rects, covered->count)) return false;
    for (HostId i = REAL_FIRST; i < REAL_FIRST + stage->plan->program_count; i++) {
        if (rect_meets(stage_client_box(stage, i), rect)) return false;
    }
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        if (rect_meets(stage->plan->places.items[i].body, rect)) return false;
    }
    return inside && !stage_covers_figure(stage, rect);
}

/* A rect of that size on the line, as near to its middle as there is room; the token of an error
 * stands `lead` px from its left edge, or (*is_left) from its right one. */
static bool find_room(const Stage *stage, const StageWords *covered, const StagePath *line, float w,
                      float h, float lead, Rect *rect, bool *is_left)
{
    static const float parts[] = {0.5f, 0.4f, 0.6f, 0.32f, 0.7f, 0.24f, 0.16f, 0.8f};
    for (uint32_t i = 0; i < 2 * ARRAY_LENGTH(parts); i++) {
        Point at = path_at(line, line->from + (line->to - line->from) * parts[i / 2]);
        *is_left = i % 2 == 1;
        *rect = (Rect){*is_left ? at.x - w + lead : at.x - lead, at.y - h / 2, w, h};
        if (is_free(stage, covered, *rect)) return true;
    }
    return false;
}

#define WORDS_PADDING 3 /* of the ground behind them, beyond their ends */

static void draw_error(const Stage *stage, Rect rect, bool is_left, const char *words)
{
    const Theme *theme = stage->theme;
    float y = rect.y + rect.h / 2, lead = TOKEN + 2;
    Point at = {is_left ? rect_right(rect) - lead : rect.x + lead, y};
    Rect box = {is_left ? rect.x : rect.x + 2 * lead + 4, rect.y, rect.w - 2 * lead - 4, rect.h};
    draw_disc(stage->list, at, TOKEN + 2, theme->stage, STROKE_NONE);
    draw_disc(stage->list, at, TOKEN, theme->danger, STROKE_NONE);
    icon_draw(stage->list, ICON_CROSS, at, TOKEN, theme->danger_ink);
    draw_rect(stage->list, rect_inset(box, -WORDS_PADDING, 0), 4, color_alpha(theme->stage, 0.82f),
              STROKE_NONE);
    label_draw(&stage->ui, (Point){box.x, label_middle(&stage->ui, box, TYPE_TABLE)}, ALIGN_LEFT,
               TYPE_TABLE, theme->danger_text, words);
}

/* Where there is no room for the words the look of the line and the lamp tell it. */
void client_draw_trouble(const Stage *stage, const StagePath *path, bool is_redirect,
                         const char *words, StageWords *covered)
{
    Rect rect;
    bool is_left;
    float pill = control_pill_width(&stage->ui, 22, TYPE_BODY_STRONG, words);
    float width = label_width(&stage->ui, TYPE_TABLE, words) + 2 * TOKEN + 8;
    bool fits = is_redirect
                    ? find_room(stage, covered, path, pill, 22, pill / 2, &rect, &is_left)
                    : find_room(stage, covered, path, width, 20, TOKEN + 2, &rect, &is_left);
    if (!fits || covered->count == STAGE_WORDS_MAX) return;
    covered->rects[covered->count++] = rect_inset(rect, -WORDS_PADDING, 0);
    if (is_redirect)
        control_pill_at(&stage->ui, rect_center(rect), 22, strncmp(words, "ASK", 3) == 0, words);
    else draw_error(stage, rect, is_left, words);
}

/* No other client stands there. */
static bool is_beside_free(const Stage *stage, HostId client, Rect rect)
{
    for (HostId i = REAL_FIRST; i < REAL_FIRST + stage->plan->program_count; i++) {
        if (i != client && rect_meets(stage_client_box(stage, i), rect)) return false;
    }
    return rect_right(rect) <= rect_right(stage->rect) - 4;
}

void client_draw_silence(const Stage *stage, HostId client, const StagePath *path,
                         const char *words, const char *low_words, StageWords *covered)
{
    Rect rect;
    bool is_left;
    if (covered->count == STAGE_WORDS_MAX) return;
    if (stage->map.is_low) words = low_words;
    float width = label_width(&stage->ui, TYPE_BODY_STRONG, words) + 16;
    Rect box = stage_client_box(stage, client);
    Rect behind = {rect_right(box) + 8, box.y + box.h / 2 - 11, width, 22};
    bool is_behind_free = is_beside_free(stage, client, behind);
    /* On a low stage the line is short, and messages wait beside it. */
    if (stage->map.is_low && is_behind_free) rect = behind;
    else if (!find_room(stage, covered, path, width, 22, width / 2, &rect, &is_left)) {
        if (!is_behind_free) return;
        rect = behind;
    }
    covered->rects[covered->count++] = rect;
    draw_rect(stage->list, rect, 11, stage->theme->stage,
              stroke_dashed(stage->theme->text3, 1, 3, 3));
    label_in(&stage->ui, rect, ALIGN_CENTER, 0, TYPE_BODY_STRONG, stage->theme->text, words);
}

/* ---- boxes ---- */

/* A check, a ring or a cross: what the last second was like. */
static void draw_lamp(const Stage *stage, Point at, const ClientLuck *luck)
{
    const Theme *theme = stage->theme;
    if (luck->errors > 0) {
        draw_disc(stage->list, at, 7, theme->danger, STROKE_NONE);
        icon_draw(stage->list, ICON_CROSS, at, 7, theme->danger_ink);
    } else if (luck->redirects > 0) {
        draw_disc(stage->list, at, 6, COLOR_NONE, stroke_dashed(theme->text, 1.75f, 3, 2));
    } else if (luck->ok > 0) {
        icon_draw(stage->list, ICON_CHECK, at, 12, theme->text);
    } else {
        draw_disc(stage->list, at, 3, theme->ghost, STROKE_NONE);
    }
}

/* Answers in the last whole second, so that the number does not tremble; of this second before that. */
static uint32_t steady_rate(const Stage *stage, const Tally *tally)
{
    const RunIndex *index = stage->state->index;
    SimTime second = stage->model->time / SIM_SEC * SIM_SEC;
    uint32_t end, rate = 0;
    if (second < SIM_SEC) return tally->ok;
    if (measured_rate(stage->state, tally->client, second, &rate))
        return rate > 0 ? rate : tally->ok;
    uint32_t i = run_index_clients(index, stage->model->state.seq, second - SIM_SEC, &end);
    for (; i < end && index->clients.items[i].time < second; i++) {
        const ClientEvent *event = &index->clients.items[i];
        rate += event->client == tally->client && event->operation.end == CLIENT_OK;
    }
    return rate > 0 ? rate : tally->ok;
}

bool stage_client_pace(const Stage *stage, HostId client, char out[32])
{
    Tally tally = tally_of(stage, client);
    uint32_t waiting = stage->model->state.hosts.items[client].observed.waiting;
    const ClientEvent *last = before_silence(stage, client);
    out[0] = '\0';
    if (tally.errors > 0)
        snprintf(out, 32, "%u error%s/s", tally.errors, tally.errors == 1 ? "" : "s");
    else if (waiting > 0 && !last) snprintf(out, 32, "%u waiting", waiting);
    else if (tally.redirects > 0) snprintf(out, 32, "%u redir.", tally.redirects);
    else if (tally.ok > 0) snprintf(out, 32, "%u/s", steady_rate(stage, &tally));
    else if (last)
        snprintf(out, 32, "no reply for %u s",
                 (unsigned)((stage->model->time - last->time) / SIM_SEC));
    return tally.errors > 0 || (waiting > 0 && !last);
}

void client_draw_box(const Stage *stage, HostId client, ClientLuck luck, const ClientPaces *paces)
{
    const Ui *ui = &stage->ui;
    const Theme *theme = stage->theme;
    const char *name = stage_host_name(stage, client), *words = "";
    Rect box = stage_client_box(stage, client);
    bool is_chosen = stage->state->selected == client || stage->observer == client;
    bool is_hovered = stage->state->hovered == client;
    Color edge = is_chosen ? theme->text : is_hovered ? theme->text3 : theme->line2;
    draw_rect(stage->list, box, BOX_RADIUS, theme->raised,
              stroke_solid(edge, is_chosen ? 1.5f : 1));
    draw_lamp(stage, (Point){box.x + 16, box.y + box.h / 2}, &luck);
    Rect inside = {box.x + 30, box.y, box.w - 40, box.h};
    /* The lamp says what it is; better the whole name than a number. */
    float room = inside.w - 8 - label_width(ui, TYPE_BODY_STRONG, name);
    for (uint32_t i = CLIENT_PACES; i-- > 0;)
        if (label_width(ui, TYPE_TABLE, paces->words[i]) <= room) words = paces->words[i];
    label_in(ui, inside, ALIGN_RIGHT, 0, TYPE_TABLE,
             luck.errors > 0 ? theme->danger_text : theme->text2, words);
    inside.w -= label_width(ui, TYPE_TABLE, words) + 8;
    label_in(ui, inside, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->text, name);
}
