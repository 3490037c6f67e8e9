/* answers.c -- beside the map, while one slot moves: what its source and its target answer to whom now,
 * and whom every node and client holds for the owner.
 *
 * What a class is asked to predict is hidden until its answer has been told. */
#include "viz/panels/slots/slots.h"
#include "viz/scene/film.h"
#include "viz/scene/secret.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/scene/slot_answers.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define TITLE       44.0f
#define HEAD        22.0f
#define ROW         26.0f
#define COLUMN      68.0f /* of an answer */
#define HOLDERS     34.0f /* title of the second part */
#define TILE_HEIGHT 28.0f
#define TILE_GAP    6.0f
#define TILE_ROW    3u
#define TILES_MAX   9u
#define CHIP_SIZE   12.0f
#define TURN_MS     160.0f /* of wall time: a tile turns over */

static const char *const questions[ASKED_COUNT] = {"a key still here", "a migrated key",
                                                   "a new key", "with ASKING", "two keys, split"};
static const char *const answers[ANSWER_COUNT] = {"value",    "nil",  "MOVED",   "ASK",
                                                  "TRYAGAIN", "DOWN", "no reply"};

#define OWNERS_AROUND 112.0f /* title and sum of the list of owners */
#define OWNER_ROW     26.0f
#define OWNERS_LEAST  2u

/* ---- who answers what ---- */

static void draw_answer(const SlotView *view, Rect cell, SlotAnswer answer, bool is_faint)
{
    const Theme *theme = view->palette.theme;
    Color ink = is_faint                   ? theme->ghost
                : answer == ANSWER_VALUE   ? theme->text
                : answer == ANSWER_SILENCE ? theme->danger_text
                                           : theme->text2;
    bool is_redirect = answer == ANSWER_ASK && !is_faint;
    if (is_redirect) { /* dashed: meant for one time */
        Rect pill = rect_inset(cell, 8, 3);
        draw_rect(view->ui.list, pill, pill.h / 2, COLOR_NONE,
                  stroke_dashed(theme->text2, 1, 4, 3));
    }
    label_in(&view->ui, cell, ALIGN_CENTER, 0, TYPE_AXIS, ink, answers[answer]);
}

static float draw_table(const SlotView *view, Rect rect, const MovingSlot *moving)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    HostId hosts[2] = {moving->source, moving->target};
    bool is_hidden = secret_is_kept(view->model, view->state);
    float y = rect.y;
    float first = rect.x + rect.w - 2 * COLUMN;
    label_in(ui, (Rect){rect.x, y, rect.w, HEAD}, ALIGN_LEFT, 0, TYPE_LABEL, theme->text3,
             "request for");
    for (uint32_t k = 0; k < 2; k++)
        label_in(ui, (Rect){first + COLUMN * (float)k, y, COLUMN, HEAD}, ALIGN_CENTER, 0,
                 TYPE_BODY_STRONG, theme->text, panel_host(view->model, hosts[k]));
    y += HEAD;
    for (uint32_t i = 0; i < ASKED_COUNT; i++, y += ROW) {
        bool is_faint = !slot_answer_matters(moving, (AskedFor)i);
        ui_divider_h(ui, rect.x, y, rect.w);
        label_in(ui, (Rect){rect.x, y, first - rect.x, ROW}, ALIGN_LEFT, 0, TYPE_BODY,
                 is_faint ? theme->ghost : theme->text2, questions[i]);
        for (uint32_t k = 0; k < 2; k++) {
            Rect cell = {first + COLUMN * (float)k, y, COLUMN, ROW};
            if (hosts[k] >= view->model->state.hosts.count) continue;
            if (i == ASKED_ASKING && k == 0) continue; /* nobody is sent there with ASKING */
            if (is_hidden) label_in(ui, cell, ALIGN_CENTER, 0, TYPE_BODY_STRONG, theme->text, "?");
            else
                draw_answer(view, cell, slot_answer(view->model, moving, hosts[k], (AskedFor)i),
                            is_faint);
        }
    }
    return y;
}

/* ---- whom they hold for the owner ---- */

static HostId owner_for(const Model *model, HostId host, uint16_t slot)
{
    const HostState *state = &model->state.hosts.items[host];
    if (state->status == PROCESS_NEVER) return clientmap_host(&state->client_map, slot);
    return moving_slot_owner(model, host, slot);
}

/* Nodes that run, and clients that have a map. Target and source come first, since the news goes out
 * from there. Returns how many there are; beyond TILES_MAX they are only counted. */
static uint32_t find_believers(const Model *model, const MovingSlot *moving,
                               HostId hosts[TILES_MAX])
{
    uint32_t count = 0;
    for (uint32_t n = 0; n < model->state.hosts.count + 2; n++) {
        HostId host = n == 0 ? moving->target : n == 1 ? moving->source : (HostId)(n - 2);
        if (n >= 2 && (host == moving->target || host == moving->source)) continue;
        if (host >= model->state.hosts.count) continue;
        const HostState *state = &model->state.hosts.items[host];
        bool has_map = state->status == PROCESS_NEVER && state->client_map.count > 0;
        if (!state_runs_node(state) && !has_map) continue;
        if (count < TILES_MAX) hosts[count] = host;
        count++;
    }
    return count;
}

/* The news has just come: the tile turns over, from the old owner to the new one. */
static void draw_turning(const SlotView *view, Rect tile, HostId owner, float part)
{
    float edge = tile.w / 2 * (1 - fabsf(1 - 2 * part));
    tile = rect_inset(tile, edge, 0);
    draw_rect(view->ui.list, tile, 5, view->palette.theme->raised, STROKE_NONE);
    Rect chip = {tile.x + 8, tile.y + (tile.h - CHIP_SIZE) / 2, CHIP_SIZE, CHIP_SIZE};
    if (tile.w > 3 * CHIP_SIZE) control_chip(&view->ui, chip, slots_host_hue(view, owner));
}

/* A name, with the hue of whom it holds for the owner. */
static void draw_tile(const SlotView *view, Rect tile, HostId owner, const char *words)
{
    draw_rect(view->ui.list, tile, 5, view->palette.theme->raised, STROKE_NONE);
    Rect chip = {tile.x + 8, tile.y + (tile.h - CHIP_SIZE) / 2, CHIP_SIZE, CHIP_SIZE};
    if (owner != HOST_NONE) control_chip(&view->ui, chip, slots_host_hue(view, owner));
    Rect rest = {tile.x + 26, tile.y, tile.w - 30, tile.h};
    label_in(&view->ui, rest, ALIGN_LEFT, 0, TYPE_BODY_STRONG, view->palette.theme->text, words);
}

/* Of many nodes: how many say the source, how many the target. */
static float draw_sums(const SlotView *view, Rect rect, const MovingSlot *moving)
{
    HostId owners[2] = {moving->target, moving->source};
    float y = rect.y;
    for (uint32_t i = 0; i < 2; i++) {
        char words[64];
        uint32_t all, count = moving_slot_believers(view->model, moving->slot, owners[i], &all);
        if (count == 0) continue;
        snprintf(words, sizeof(words), "%s for %u of %u nodes", panel_host(view->model, owners[i]),
                 count, all);
        draw_tile(view, (Rect){rect.x, y, rect.w, TILE_HEIGHT}, owners[i], words);
        y += TILE_HEIGHT + TILE_GAP;
    }
    return y;
}

static float draw_holders(const SlotView *view, Rect rect, const MovingSlot *moving)
{
    HostId hosts[TILES_MAX];
    char words[64];
    uint32_t count = find_believers(view->model, moving, hosts);
    snprintf(words, sizeof(words),
             count > TILES_MAX ? "Owner of slot %u" : "Owner of slot %u, per node", moving->slot);
    label_in(&view->ui, (Rect){rect.x, rect.y + 8, rect.w, HOLDERS - 8}, ALIGN_LEFT, 0, TYPE_TITLE,
             view->palette.theme->text, words);
    rect.y += HOLDERS;
    if (secret_is_kept(view->model, view->state)) {
        label_in(&view->ui, (Rect){rect.x, rect.y, rect.w, TILE_HEIGHT}, ALIGN_LEFT, 0, TYPE_BODY,
                 view->palette.theme->text2, "hidden until you predict");
        return rect.y + TILE_HEIGHT + TILE_GAP;
    }
    if (count > TILES_MAX) return draw_sums(view, rect, moving);
    for (uint32_t i = 0; i < count; i++) {
        float y = rect.y + (TILE_HEIGHT + TILE_GAP) * (float)(i / TILE_ROW);
        Rect row = {rect.x, y, rect.w, TILE_HEIGHT};
        Rect tile = rect_column(row, i % TILE_ROW, TILE_ROW, TILE_GAP);
        HostId owner = owner_for(view->model, hosts[i], moving->slot);
        SimTime heard =
            owner == moving->target ? model_heard(view->model, hosts[i]) : SIM_TIME_NEVER;
        float part = film_part(view->state, heard, view->model->time, TURN_MS);
        if (part < 1) draw_turning(view, tile, part < 0.5f ? moving->source : owner, part);
        else draw_tile(view, tile, owner, panel_host(view->model, hosts[i]));
    }
    return rect.y + (TILE_HEIGHT + TILE_GAP) * (float)((count + TILE_ROW - 1) / TILE_ROW);
}

/* What the owners below need: their title, some rows, how much is covered. */
static float height_of_owners(const SlotView *view)
{
    uint32_t rows = view->owners.count < OWNERS_LEAST ? view->owners.count : OWNERS_LEAST;
    return OWNERS_AROUND + OWNER_ROW * (float)rows;
}

bool slots_draw_answers(const SlotView *view, Rect rect, float *below)
{
    MovingSlot moving;
    char words[48];
    bool is_alone = moving_slot_find(view->model, view->state, &moving) && view->open.count <= 1 &&
                    moving.source < view->model->state.hosts.count;
    float room = rect.h - height_of_owners(view) - TITLE - HEAD - ROW * (float)ASKED_COUNT;
    if (!is_alone || room < 0) return false;
    snprintf(words, sizeof(words), "Slot %u: replies by node", moving.slot);
    label_in(&view->ui, (Rect){rect.x, rect.y + 13, rect.w, 24}, ALIGN_LEFT, 0, TYPE_TITLE,
             view->palette.theme->text, words);
    Rect rest = {rect.x, rect.y + TITLE, rect.w, rect.h - TITLE};
    rest.y = draw_table(view, rest, &moving);
    bool has_holders = room >= HOLDERS + TILES_MAX / TILE_ROW * (TILE_HEIGHT + TILE_GAP);
    *below = has_holders ? draw_holders(view, rest, &moving) : rest.y;
    return true;
}
