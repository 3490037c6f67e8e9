/* picture.c -- which picture stands now, and what all of them share (pictures.h). */
#include "viz/panels/pictures/pictures.h"

#include "sim/trace/record.h"
#include "viz/scene/panel.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <stdio.h>
#include <string.h>

#define LEFT       24.0f
#define TITLE_BASE 34.0f
#define UNDER      22.0f
#define TITLE_ROOM 72.0f
#define TITLE_LOW  30.0f

static bool hides_nodes(PictureKind kind)
{
    return kind != PICTURE_NONE && kind != PICTURE_RECEIPTS;
}

Picture picture_now(const Model *model, const UiState *state)
{
    Picture picture = {.model = model, .state = state, .kind = PICTURE_NONE};
    if (!state->index) return picture;
    const IndexEntry *entry = run_index_last(&state->index->pictures, model->state.seq, HOST_NONE);
    if (!entry) return picture;
    TraceRecord record;
    trace_get(model->trace, entry->seq, &record);
    /* Who looks at the cluster as a node believes it to be wants to see the nodes. */
    if (hides_nodes(record.u.PICTURE.kind) && panel_is_belief(model, state)) return picture;
    picture.kind = record.u.PICTURE.kind;
    picture.rows = record.u.PICTURE.rows;
    picture.since = record.time;
    return picture;
}

bool picture_hides_nodes(const Model *model, const UiState *state)
{
    return hides_nodes(picture_now(model, state).kind);
}

Rect picture_room(const Model *model, const UiState *state, Rect stage)
{
    if (picture_now(model, state).kind == PICTURE_RECEIPTS)
        rect_take_bottom(&stage, picture_receipts_height(stage));
    return stage;
}

float picture_motion(const Picture *picture, SimSpan delay, SimSpan takes)
{
    SimTime from = picture->since + delay, now = picture->model->time;
    if (now <= from) return 0;
    if (now >= from + takes) return 1;
    float left = 1 - (float)(now - from) / (float)takes;
    return 1 - left * left;
}

void picture_chars(const PictureRow *row, uint32_t cell, char *out, size_t size)
{
    TraceText text = {"", 0};
    if (cell < row->count) text = row->cells[cell];
    snprintf(out, size, "%.*s", (int)text.size, text.chars);
}

HostId picture_host(const Picture *picture, const char *name)
{
    const TraceState *state = &picture->model->state;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (strcmp(state->hosts.items[i].name, name) == 0) return (HostId)i;
    }
    return HOST_NONE;
}

Color picture_hue(const Picture *picture, HostId host, Color *ink)
{
    const Theme *theme = picture->ui.theme;
    Color fill = theme->raised;
    *ink = theme->text;
    if (host >= picture->model->hosts.count) return fill;
    uint16_t shard = picture->model->hosts.items[host].shard;
    if (shard != SHARD_NONE) shard_hue(&picture->palette, shard, &fill, ink);
    return fill;
}

static bool is_low(const Picture *picture)
{
    return picture->rect.h < STAGE_LOW;
}

void picture_title(const Picture *picture, const char *title, const char *under)
{
    const Theme *theme = picture->ui.theme;
    Point at = {picture->rect.x + LEFT, picture->rect.y + (is_low(picture) ? 22 : TITLE_BASE)};
    float width = picture->rect.w - 2 * LEFT;
    label_cut(&picture->ui, at, width, TYPE_STAGE_TITLE, theme->text, title);
    if (is_low(picture)) return;
    at.y += UNDER;
    label_cut(&picture->ui, at, width, TYPE_BODY, theme->text2, under);
}

Rect picture_field(const Picture *picture)
{
    Rect field = rect_inset(picture->rect, LEFT, 0);
    rect_take_top(&field, is_low(picture) ? TITLE_LOW : TITLE_ROOM);
    rect_take_bottom(&field, is_low(picture) ? 4 : 16);
    return field;
}

void scene_picture(DrawList *list, const Model *model, const UiState *state, Rect stage,
                   const TextMetrics *metrics)
{
    Picture picture = picture_now(model, state);
    if (picture.kind == PICTURE_NONE) return;
    picture.ui = panel_ui(list, state, metrics);
    picture.palette = shard_palette(model, state);
    picture.rect = stage;
    if (hides_nodes(picture.kind)) draw_rect(list, stage, 0, picture.ui.theme->stage, STROKE_NONE);
    switch (picture.kind) {
    case PICTURE_KEY: picture_draw_key(&picture); break;
    case PICTURE_BARS: picture_draw_bars(&picture); break;
    case PICTURE_BOXES: picture_draw_boxes(&picture); break;
    case PICTURE_MAPS: picture_draw_maps(&picture); break;
    case PICTURE_RECEIPTS: picture_draw_receipts(&picture); break;
    case PICTURE_NONE:
    case PICTURE_COUNT: break;
    }
}
