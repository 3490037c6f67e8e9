/* note.c -- a few words beside a host of the figure, for what the figure does not draw.
 *
 * Only what is unusual is said. A note that finds no room is left out: the Inspector says the same. */
#include "viz/panels/stage/stage.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/draw/letters.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define LINES_MAX 3u
#define LINE_SIZE 28u /* bytes */
#define NOTES_MAX 24u
#define GAP       9.0f
#define MARK_SIZE 22.0F /* a smaller node has no name, and gets no note */
#define PADDING   3.0f
#define LAG_LEAST (20 * STREAM_PING) /* bytes; fewer may be replication pings */
#define LAG_SPAN  ((SimSpan)500 * SIM_MS)
#define MARKS_MAX 4000u

typedef struct Note {
    uint32_t count;
    bool is_harm;
    char lines[LINES_MAX][LINE_SIZE + 4];
} Note;

static void say(Note *note, const char *format, ...) __attribute__((format(printf, 2, 3)));
static void say(Note *note, const char *format, ...)
{
    if (note->count == LINES_MAX) return;
    va_list args;
    char line[2 * sizeof(note->lines[0])];
    va_start(args, format);
    vsnprintf(line, sizeof(line), format, args);
    va_end(args);
    uint32_t size = (uint32_t)strlen(line),
             kept = size > LINE_SIZE ? letters_whole(line, LINE_SIZE) : size;
    for (uint32_t i = 0; i < kept; i++) { /* a key or value may hold any byte */
        if ((unsigned char)line[i] < ' ' || line[i] == 127) line[i] = '.';
    }
    snprintf(note->lines[note->count++], sizeof(note->lines[0]), "%.*s%s", (int)kept, line,
             kept < size ? "..." : "");
}

/* --- what there is to say --- */

static void note_machine(const HostState *state, Note *note)
{
    if (state->slow_permille != 1000 && state->slow_permille != 0)
        say(note, "%u times slower", state->slow_permille / 1000);
    if (state->disk_full) say(note, "disk full");
    if (state->disk_factor > 0) say(note, "disk %u times slower", state->disk_factor);
    if (state->clock_ms != 0) {
        uint64_t ms = (uint64_t)(state->clock_ms < 0 ? -(int64_t)state->clock_ms : state->clock_ms);
        say(note, "clock %s %s", duration_text(ms * SIM_MS, DURATION_EXACT).chars,
            state->clock_ms < 0 ? "behind" : "ahead");
    }
}

/* A replica that still lacks what its primary had LAG_SPAN ago. */
static void note_lag(const Stage *stage, HostId replica, Note *note)
{
    const HostState *hosts = stage->model->state.hosts.items;
    const RunIndex *index = stage->state->index;
    HostId primary = stage_host_of(stage, hosts[replica].repl_primary);
    if (!index || !stage_is_running(stage, primary)) return;
    uint64_t ahead = hosts[primary].repl_offset, has = hosts[replica].repl_offset, recent = 0;
    uint32_t i = run_index_stream(index, stage->model->state.seq);
    for (uint32_t n = 0; i-- > 0; n++) {
        const StreamMark *mark = &index->stream.items[i];
        if (mark->time + LAG_SPAN < stage->model->time) break;
        if (n == MARKS_MAX) return;
        if (mark->host == primary) recent += mark->grown;
    }
    if (ahead > has + recent + LAG_LEAST)
        say(note, "%s bytes behind", count_text(ahead - has).chars);
}

/* Before there are slots: how many nodes it knows. */
static void note_acquaintances(const Stage *stage, HostId host, Note *note)
{
    const TraceState *state = &stage->model->state;
    uint32_t known = 0, nodes = 0;
    if (host >= state->host_stride || !state_in_cluster(&state->hosts.items[host])) return;
    for (uint32_t i = 0; i < state->nodes.count && i < state->node_stride; i++) {
        const Belief *belief = state_belief(state, host, (NodeId)i);
        known += belief->known && !(belief->flags & FLAG_HANDSHAKE);
    }
    for (uint32_t i = 0; i < stage->map.hosts; i++)
        nodes += stage_has_place(stage, i) && !stage_is_client(stage->model, i);
    if (known < nodes) say(note, "knows %u of %u", known, nodes);
}

/* A real client's single request, as from redis-cli, and the reply. */
static void note_real_request(const Stage *stage, HostId host, Note *note)
{
    TraceRecord record;
    Text reply = {0};
    uint64_t seq = real_last_request(stage->model, stage->state, host);
    if (seq == 0) return;
    trace_get(stage->model->trace, seq, &record);
    const TraceREAL_CLIENTS *told = &record.u.REAL_CLIENTS;
    talk_reply(stage->model, told->reply, &reply);
    say(note, "%.*s%s%.*s", (int)told->from.size, told->from.chars, told->from.size > 0 ? ": " : "",
        (int)told->question.size, told->question.chars);
    say(note, "%s", text_chars(&reply));
    text_deinit(&reply);
}

/* Only the migration figure draws open slots. */
static void note_open_slots(const Stage *stage, HostId host, Note *note)
{
    FigureKind kind = stage->map.figure;
    const OpenSlotStates *open = &stage->model->state.hosts.items[host].open_slots;
    if (open->count == 0 || kind == FIGURE_MIGRATION || kind == FIGURE_SLOTS) return;
    if (open->count > 1) say(note, "%u open slots", open->count);
    else
        say(note, "%s %u", open->items[0].importing ? "importing" : "migrating",
            open->items[0].slot);
}

/* A node that the others have forgotten still takes itself for a member. */
static bool is_forgotten(const Model *model, HostId host)
{
    const HostModel *facts = &model->hosts.items[host];
    return state_in_cluster(&model->state.hosts.items[host]) && !facts->is_primary &&
           model->running > 1 && !stage_is_known(model, host);
}

static void note_node(const Stage *stage, HostId host, Note *note)
{
    const Model *model = stage->model;
    if (model_ended_badly(model, host)) say(note, "exited with an error");
    if (!stage_is_running(stage, host)) return;
    if (model_refuses_copy(model, host)) say(note, "cannot load the RDB");
    note_machine(&model->state.hosts.items[host], note);
    note->is_harm = note->count > 0;
    if (is_forgotten(model, host)) say(note, "no node lists it");
    note_real_request(stage, host, note);
    note_open_slots(stage, host, note);
    if (model_is_mixed(model))
        say(note, "%s", model->versions.items[model->hosts.items[host].version].name.chars);
    if (model->shards.count == 0) note_acquaintances(stage, host, note);
    else note_lag(stage, host, note);
}

static void note_client(const Stage *stage, HostId client, Note *note)
{
    char pace[32];
    note->is_harm = stage_client_pace(stage, client, pace);
    if (pace[0] != '\0') say(note, "%s", pace);
}

/* The observer's own open slots; where a client's slot map is out of date. */
static void note_in_lens(const Stage *stage, HostId host, Note *note)
{
    uint32_t stale = stage->stale_slots[host];
    note->is_harm = stale > 0;
    if (host == stage->observer) note_open_slots(stage, host, note);
    if (stale > 0) say(note, "%u stale slot%s", stale, stale == 1 ? "" : "s");
}

/* --- placing --- */

typedef struct Placed {
    uint32_t count;
    Rect rects[NOTES_MAX];
} Placed;

static bool is_free(const Stage *stage, const Placed *placed, Rect rect)
{
    Rect field = stage->map.field;
    if (rect.x < stage->rect.x || rect_right(rect) > rect_right(stage->rect)) return false;
    if (rect.y < fmaxf(field.y - GAP, stage->rect.y) || rect_bottom(rect) > rect_bottom(field))
        return false;
    if (rect_meets_any(rect, placed->rects, placed->count)) return false;
    return !stage_covers_figure(stage, rect);
}

static bool find_room(const Stage *stage, const Placed *placed, Rect body, Rect *rect)
{
    Point middle = {rect_center(body).x - rect->w / 2, rect_center(body).y - rect->h / 2};
    const Point places[] = {{rect_right(body) + GAP, middle.y},
                            {middle.x, rect_bottom(body) + GAP / 2},
                            {body.x - GAP - rect->w, middle.y},
                            {rect_right(body) + GAP, rect_bottom(body) - rect->h / 2},
                            {rect_right(body), body.y - rect->h / 2},
                            {middle.x, body.y - GAP / 2 - rect->h}};
    for (size_t i = 0; i < ARRAY_LENGTH(places); i++) {
        *rect = (Rect){places[i].x, places[i].y, rect->w, rect->h};
        if (is_free(stage, placed, *rect)) return true;
    }
    return false;
}

static void draw_note(const Stage *stage, Placed *placed, Rect body, const Note *note)
{
    float line = type_style(TYPE_BODY, stage->ui.projector).size + 2 * PADDING;
    Rect rect = {0, 0, 0, line * (float)note->count};
    for (uint32_t i = 0; i < note->count; i++)
        rect.w =
            fmaxf(rect.w, label_width(&stage->ui, TYPE_BODY, note->lines[i]) + 2 * PADDING + 1);
    if (placed->count == NOTES_MAX || !find_room(stage, placed, body, &rect)) return;
    placed->rects[placed->count++] = rect;
    draw_rect(stage->list, rect, 4, color_alpha(stage->theme->stage, 0.8f), STROKE_NONE);
    for (uint32_t i = 0; i < note->count; i++)
        label_in(&stage->ui, rect_take_top(&rect, line), ALIGN_LEFT, PADDING, TYPE_BODY,
                 note->is_harm ? stage->theme->danger_text : stage->theme->text2, note->lines[i]);
}

void stage_notes(const Stage *stage)
{
    Placed placed = {0};
    if (stage->plan->is_changing) return;
    for (uint32_t host = 0; host < stage->model->hosts.count; host++) {
        Note note = {0};
        if (!stage_has_place(stage, host)) continue;
        bool is_mark =
            stage->plan->places.items[host].body.h < MARK_SIZE * stage->plan->fit.transform.scale;
        if (is_mark) continue;
        if (stage->observer != HOST_NONE) note_in_lens(stage, (HostId)host, &note);
        else if (!stage_is_client(stage->model, host)) note_node(stage, (HostId)host, &note);
        else if (stage->map.figure == FIGURE_CLUSTER) note_client(stage, (HostId)host, &note);
        if (note.count > 0) draw_note(stage, &placed, stage->plan->places.items[host].body, &note);
    }
}
