/* client.c -- the slots as a client has them in its own map: a cell is hatched where somebody else owns
 * the slot by now. The client learns that when it asks the old owner, or gets a new map. */
#include "viz/panels/slots/slots.h"

#include "viz/ui/icon.h"
#include "viz/ui/label.h"
#include "viz/ui/meter.h"

#include <stdio.h>

#define TITLE      48.0f
#define ROW        34.0f
#define ROW_LEAST  26.0f
#define CHIP       20.0f
#define FRAME      12.0f
#define FRAMES_MAX 12u
#define SMALL_RUN  8u /* slots; more can be seen without a frame */

void slots_fill_client(SlotView *view)
{
    const Model *model = view->model;
    const ClientMap *map = &model->state.hosts.items[view->client].client_map;
    for (uint32_t i = 0; i < map->count; i++) {
        const ClientMapPart *part = &map->items[i];
        uint32_t end = i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT;
        if (part->host >= model->hosts.count) continue;
        for (uint32_t slot = part->first; slot < end; slot++) {
            bool is_old = model->holder_host[slot] != part->host;
            view->owner[slot] = part->host;
            view->shard[slot] = model->hosts.items[part->host].shard;
            view->mark[slot] = is_old ? MARK_OLD : MARK_NONE;
            view->covered += !is_old;
        }
    }
}

static bool is_small(const SlotRun *run)
{
    return run->mark == MARK_OLD && run->last - run->first + 1u <= SMALL_RUN;
}

void slots_draw_old(const SlotView *view)
{
    uint32_t frames = 0;
    for (uint32_t i = 0; i < view->runs.count; i++) frames += is_small(&view->runs.items[i]);
    if (frames > FRAMES_MAX) return; /* they would cover the map */
    for (uint32_t i = 0; i < view->runs.count; i++) {
        const SlotRun *run = &view->runs.items[i];
        if (!is_small(run)) continue;
        MapCell cell = slots_cell(view->is_hilbert, run->first);
        Point middle = rect_center(slots_px(view, (Rect){cell.column, cell.row, 1, 1}));
        Rect frame = {middle.x - FRAME / 2, middle.y - FRAME / 2, FRAME, FRAME};
        slots_swatch(view, frame, slots_cell_color(view, run->first), MARK_OLD);
        draw_rect(view->ui.list, frame, 0, COLOR_NONE, stroke_solid(view->palette.theme->text, 2));
    }
}

/* ---- the list ---- */

static float draw_owner(const SlotView *view, Rect row, const SlotOwner *owner)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    char words[32];
    Color color =
        owner->shard < view->tints.count ? view->tints.items[owner->shard] : theme->neutral[1];
    slots_swatch(view, (Rect){row.x, row.y + (row.h - CHIP) / 2, CHIP, CHIP}, color, MARK_NONE);
    label_in(ui, (Rect){row.x + CHIP + 12, row.y, row.w, row.h}, ALIGN_LEFT, 0, TYPE_VALUE,
             theme->text, panel_host(view->model, owner->host));
    snprintf(words, sizeof(words), "%u slots", owner->slots);
    label_in(ui, row, ALIGN_RIGHT, 0, TYPE_TABLE, theme->text2, words);
    return row.y + row.h;
}

static float draw_owners(const SlotView *view, Rect rect)
{
    uint32_t count = view->owners.count;
    float pitch = (float)count * ROW <= rect.h ? ROW : ROW_LEAST;
    uint32_t fits = (uint32_t)(rect.h / pitch), shown = count <= fits ? count : fits ? fits - 1 : 0;
    float y = rect.y;
    for (uint32_t i = 0; i < shown; i++)
        y = draw_owner(view, (Rect){rect.x, y, rect.w, pitch}, &view->owners.items[i]);
    if (shown == count) return y;
    char words[32];
    snprintf(words, sizeof(words), "and %u more", count - shown);
    label_in(&view->ui, (Rect){rect.x, y, rect.w, pitch}, ALIGN_LEFT, 0, TYPE_BODY,
             view->palette.theme->text3, words);
    return y + pitch;
}

/* "1179: n4 has it now", "0–99: n4 has them now". */
static void old_words(const SlotView *view, const SlotRun *run, char *out, size_t size)
{
    HostId now = view->model->holder_host[run->first];
    const char *who = now == HOST_NONE ? "no node" : panel_host(view->model, now);
    if (run->first == run->last) snprintf(out, size, "%u: %s owns it now", run->first, who);
    else snprintf(out, size, "%u–%u: %s owns them now", run->first, run->last, who);
}

static void draw_old_ranges(const SlotView *view, Rect rect)
{
    char words[64];
    uint32_t old = 0, fits = (uint32_t)(rect.h / ROW_LEAST), shown = 0;
    for (uint32_t i = 0; i < view->runs.count; i++) old += view->runs.items[i].mark == MARK_OLD;
    for (uint32_t i = 0; i < view->runs.count && shown < fits; i++) {
        const SlotRun *run = &view->runs.items[i];
        if (run->mark != MARK_OLD) continue;
        bool is_last = shown + 1 == fits && old > fits;
        if (is_last) snprintf(words, sizeof(words), "and %u more", old - shown);
        else old_words(view, run, words, sizeof(words));
        label_in(&view->ui, (Rect){rect.x, rect.y + ROW_LEAST * (float)shown, rect.w, ROW_LEAST},
                 ALIGN_LEFT, 0, TYPE_BODY, view->palette.theme->text2, words);
        shown++;
    }
}

/* How many slots of the map are as they are; returns the y below. */
static float draw_right(const SlotView *view, Rect rect)
{
    const Theme *theme = view->palette.theme;
    char words[32];
    snprintf(words, sizeof(words), "%u of %u", view->covered, SLOT_COUNT);
    Rect line = rect_take_top(&rect, 24);
    label_in(&view->ui, line, ALIGN_LEFT, 0, TYPE_BODY, theme->text2, "Up to date");
    label_in(&view->ui, line, ALIGN_RIGHT, 0, TYPE_TABLE, theme->text, words);
    meter_bar(&view->ui, (Rect){rect.x, rect.y + 4, rect.w, 7}, (float)view->covered / SLOT_COUNT,
              theme->text2, -1);
    return rect.y + 24;
}

void slots_draw_client_list(const SlotView *view, Rect rect)
{
    char words[48];
    Rect title = rect_take_top(&rect, TITLE);
    snprintf(words, sizeof(words), "Slot map of %s", panel_host(view->model, view->client));
    label_in(&view->ui, (Rect){title.x, title.y + 13, title.w, 24}, ALIGN_LEFT, 0, TYPE_TITLE,
             view->palette.theme->text, words);
    float y = draw_owners(view, (Rect){rect.x, rect.y, rect.w, rect.h * 0.6f}) + 12;
    y = draw_right(view, (Rect){rect.x, y, rect.w, rect_bottom(rect) - y});
    draw_old_ranges(view, (Rect){rect.x, y, rect.w, rect_bottom(rect) - y});
}

void slots_draw_client_meter(const SlotView *view, Rect rect)
{
    if (rect.h >= 40) draw_right(view, rect);
}
