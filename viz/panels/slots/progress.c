/* progress.c -- the list beside the map while an operation moves many slots: how many slots each
 * owner has and will have, and who has not heard of how many moves yet. */
#include "viz/panels/slots/slots.h"

#include "sim/base/bitset.h"
#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/meter.h"
#include "viz/ui/rich.h"

#include <stdio.h>

#define TITLE       48
#define CHIP        14
#define LETTER_X    24
#define OWNER_PITCH 50
#define BAR         5
#define HEARD_PITCH 27
#define HEARD_MOST  8u /* nodes that have a line each */
#define NAMES_MOST  80.0f
#define NOTE_GAP    14

/* ---- owners ---- */

typedef struct OwnerRow {
    HostId host;
    uint32_t now, then;
} OwnerRow;
typedef ARRAY_OF(OwnerRow) OwnerRows;

static OwnerRow *need_row(OwnerRows *rows, HostId host)
{
    for (uint32_t i = 0; i < rows->count; i++) {
        if (rows->items[i].host == host) return &rows->items[i];
    }
    array_push(NULL, rows, ((OwnerRow){host, 0, 0}));
    return &rows->items[rows->count - 1];
}

/* All owners; a target that has no slot yet, too, and a source that has none left. */
static void collect_rows(const SlotView *view, OwnerRows *rows)
{
    const OperationModel *operation = view->many;
    for (uint32_t i = 0; i < view->owners.count; i++) {
        const SlotOwner *owner = &view->owners.items[i];
        array_push(NULL, rows, ((OwnerRow){owner->host, owner->slots, owner->slots}));
    }
    for (uint32_t i = 0; i < operation->plan.count; i++) {
        const PlannedRange *range = &operation->plan.items[i];
        uint32_t left = 0;
        for (uint32_t slot = range->first; slot <= range->last && !operation->ended; slot++)
            left += view->owner[slot] == range->from;
        need_row(rows, range->from)->then -= left;
        need_row(rows, range->to)->then += left;
    }
}

/* Where there is no room for all: those that still change, targets first. */
static void keep_changing(OwnerRows *rows)
{
    uint32_t kept = 0;
    for (int gets = 1; gets >= 0; gets--) {
        for (uint32_t i = kept; i < rows->count; i++) {
            OwnerRow row = rows->items[i];
            if (row.then == row.now || (row.then > row.now) != (gets == 1)) continue;
            for (uint32_t k = i; k > kept; k--) rows->items[k] = rows->items[k - 1];
            rows->items[kept++] = row;
        }
    }
    rows->count = kept;
}

static void draw_owner(const SlotView *view, Rect row, const OwnerRow *owner, uint32_t most)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    char letter[SHARD_NAME_SIZE], words[32];
    uint16_t shard = view->model->hosts.items[owner->host].shard;
    Rect line = {row.x, row.y, row.w, 24};
    Color color = shard < view->tints.count ? view->tints.items[shard] : theme->neutral[1];
    control_chip(ui, (Rect){row.x, row.y + 5, CHIP, CHIP}, color);
    shard_name(&view->palette, shard, letter);
    Rect name = {row.x + LETTER_X, row.y, row.w, 24};
    label_in(ui, name, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->text, letter);
    name.x += label_width(ui, TYPE_BODY_STRONG, view->palette.count > 26 ? "000" : "M") + 8;
    label_in(ui, name, ALIGN_LEFT, 0, TYPE_BODY_STRONG, theme->text,
             panel_host(view->model, owner->host));
    if (owner->now == owner->then) snprintf(words, sizeof(words), "%u", owner->now);
    else snprintf(words, sizeof(words), "%u → %u", owner->now, owner->then);
    label_in(ui, line, ALIGN_RIGHT, 0, TYPE_TABLE, theme->text, words);
    meter_bar(ui, (Rect){row.x, row.y + 29, row.w, BAR}, (float)owner->now / (float)most, color,
              (float)owner->then / (float)most);
}

static float draw_owners(const SlotView *view, Rect rect)
{
    OwnerRows rows = {0};
    uint32_t most = 1, fits = (uint32_t)(rect.h / OWNER_PITCH);
    collect_rows(view, &rows);
    if (rows.count > fits) keep_changing(&rows);
    uint32_t shown = rows.count <= fits ? rows.count : fits;
    for (uint32_t i = 0; i < rows.count; i++) {
        if (rows.items[i].now > most) most = rows.items[i].now;
        if (rows.items[i].then > most) most = rows.items[i].then;
    }
    for (uint32_t i = 0; i < shown; i++) {
        draw_owner(view, rect, &rows.items[i], most);
        rect.y += OWNER_PITCH;
    }
    if (shown < rows.count) {
        char words[48];
        snprintf(words, sizeof(words), "and %u more change", rows.count - shown);
        label_in(&view->ui, (Rect){rect.x, rect.y - 6, rect.w, 22}, ALIGN_LEFT, 0, TYPE_BODY,
                 view->palette.theme->text3, words);
        rect.y += 20;
    }
    array_deinit(NULL, &rows);
    return rect.y;
}

/* ---- who has heard ---- */

static float draw_heard(const SlotView *view, Rect rect, const char *name, uint32_t behind)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    uint32_t moved = view->many->moved;
    char words[24];
    Rect line = {rect.x, rect.y, rect.w, HEARD_PITCH};
    label_in(ui, (Rect){rect.x, rect.y, NAMES_MOST, HEARD_PITCH}, ALIGN_LEFT, 0, TYPE_BODY_STRONG,
             theme->text, name);
    snprintf(words, sizeof(words), "−%u", behind);
    label_in(ui, line, ALIGN_RIGHT, 0, TYPE_TABLE, behind ? theme->text : theme->text2,
             behind ? words : "all");
    float right = label_width(ui, TYPE_TABLE, "−4096") + 12;
    Rect bar = {rect.x + NAMES_MOST, rect.y + HEARD_PITCH / 2.0f - 4, rect.w - NAMES_MOST - right,
                8};
    float known = behind < moved ? (float)(moved - behind) / (float)moved : 0;
    draw_rect(ui->list, bar, 2, theme->well, STROKE_NONE);
    draw_pattern(ui->list, bar, 2, PATTERN_HATCH, theme->text3, 6, 1.2f);
    draw_rect(ui->list, (Rect){bar.x, bar.y, bar.w * known, bar.h}, 2, theme->text2, STROKE_NONE);
    return rect.y + HEARD_PITCH;
}

typedef struct Listener {
    HostId host;
    uint32_t behind;
} Listener;

/* Every node has a line while they are few; of many, one line tells how far the last one is. */
static void draw_listeners(const SlotView *view, Rect rect)
{
    const Model *model = view->model;
    uint32_t behind[HOSTS_MAX], nodes = 0, worst = 0;
    uint64_t clients[BITSET_WORDS_HOSTS];
    char words[32];
    model_unheard(model, behind);
    many_clients(model, view->state, clients);
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        if (!state_runs_node(&model->state.hosts.items[i])) continue;
        nodes++;
        if (behind[i] > worst) worst = behind[i];
    }
    float bottom = rect_bottom(rect);
    bool is_short = nodes > HEARD_MOST || (float)nodes * HEARD_PITCH > rect.h;
    if (is_short) {
        snprintf(words, sizeof(words), "%u nodes", nodes);
        rect.y = draw_heard(view, rect, words, worst);
    }
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        bool is_node =
            i < model->hosts.count && state_runs_node(&model->state.hosts.items[i]) && !is_short;
        if (!is_node && !bitset_has(clients, i)) continue;
        if (rect.y + HEARD_PITCH > bottom) return;
        rect.y = draw_heard(view, rect, panel_host(model, (HostId)i), behind[i]);
    }
    RichStyle style = {.role = TYPE_BODY,
                       .color = view->palette.theme->text3,
                       .bold_color = view->palette.theme->text2};
    const char *note = "The operator updates the primaries, and the new owner's heartbeats update "
                       "the rest. A client learns from MOVED.";
    Rect below = {rect.x, rect.y + NOTE_GAP, rect.w, bottom - rect.y - NOTE_GAP};
    if (rich_height(&view->ui, below.w, &style, note) <= below.h)
        rich_draw(&view->ui, below, &style, note);
}

void slots_draw_progress(const SlotView *view, Rect rect)
{
    const Ui *ui = &view->ui;
    const Theme *theme = view->palette.theme;
    char words[64];
    Rect title = rect_take_top(&rect, TITLE);
    Rect line = {title.x, title.y + 13, title.w, 24};
    label_in(ui, line, ALIGN_LEFT, 0, TYPE_TITLE, theme->text, "Owners");
    label_in(ui, line, ALIGN_RIGHT, 0, TYPE_LABEL, theme->text3, "now → planned");
    float y = draw_owners(view, (Rect){rect.x, rect.y, rect.w, rect.h * 0.55f});
    rect = (Rect){rect.x, y + 6, rect.w, rect_bottom(rect) - y - 6};
    if (view->many->moved == 0) return; /* slots that go at once: there is no news yet */
    snprintf(words, sizeof(words), "Propagation of %u moves", view->many->moved);
    label_in(ui, rect_take_top(&rect, 32), ALIGN_LEFT, 0, TYPE_TITLE, theme->text, words);
    draw_listeners(view, rect);
}
