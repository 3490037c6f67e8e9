/* atomic.c -- slots that go to another node all at once: one stream of keys, one pause of the writes, one
 * change of the owner. The fields of fields.c stand on both sides; here are the way between them, and the steps. */
#include "viz/panels/stage/atomic.h"

#include "viz/panels/stage/rail.h"
#include "viz/scene/film.h"
#include "viz/ui/label.h"

#include <math.h>
#include <stdio.h>

#define BAND_HEIGHT 22.0f
#define DOT_PITCH   14.0f
#define CROSS_MS    900.0f /* of wall time */
#define GATE_WIDTH  5.0f
#define WORDS_HIGH  26.0f
#define WORDS_LOW   8.0f

static const AtomicModel *atomic_of(const Stage *stage)
{
    const AtomicModel *atomic = stage->many ? &stage->many->atomic : NULL;
    return atomic && atomic->is_there ? atomic : NULL;
}

static bool has_failed(AtomicStep step)
{
    return step == ATOMIC_FAILED || step == ATOMIC_CANCELLED;
}

bool atomic_waits(const AtomicModel *atomic)
{
    return atomic->gives == ATOMIC_PAUSES || atomic->gives == ATOMIC_GRANTS;
}

/* ---- the steps ---- */

typedef enum Step { CONNECT, COPY, PAUSE, TAKE_OVER, GOSSIP } Step;

static uint32_t count_heard(const Stage *stage, uint32_t *nodes)
{
    uint32_t behind[HOSTS_MAX], heard = 0;
    model_unheard(stage->model, behind);
    *nodes = 0;
    for (uint32_t i = 0; i < stage->model->hosts.count; i++) {
        if (!state_runs_node(&stage->model->state.hosts.items[i])) continue;
        (*nodes)++;
        heard += behind[i] == 0;
    }
    return heard;
}

static void tell_steps(const Stage *stage, const AtomicModel *atomic, RailStep *steps)
{
    const char *source = stage_host_name(stage, atomic->source);
    const char *target = stage_host_name(stage, atomic->target);
    bool is_taken = atomic->taken != SIM_TIME_NEVER;
    uint32_t nodes, heard = is_taken ? count_heard(stage, &nodes) : 0;
    size_t size = sizeof(steps->words);
    snprintf(steps[CONNECT].words, size, "%s and %s", source, target);
    if (atomic->copied == SIM_TIME_NEVER) snprintf(steps[COPY].words, size, "copy the keys");
    else snprintf(steps[COPY].words, size, "%u of %u keys", atomic->came, atomic->keys);
    snprintf(steps[PAUSE].words, size, "%s pauses writes", source);
    snprintf(steps[TAKE_OVER].words, size,
             is_taken          ? "%s owns the slots"
             : atomic->is_lost ? "not announced by %s"
                               : "all slots at once",
             target);
    if (is_taken) snprintf(steps[GOSSIP].words, size, "%u of %u updated", heard, nodes);
    else snprintf(steps[GOSSIP].words, size, "update all nodes");
    steps[GOSSIP].is_done = is_taken && heard == nodes;
    if (atomic->keys > 0) steps[COPY].part = (float)atomic->came / (float)atomic->keys;
}

bool stage_atomic_steps(const Stage *stage, RailStep steps[RAIL_STEPS])
{
    static const char *const names[RAIL_STEPS] = {"CONNECT", "COPY", "PAUSE", "TAKE OVER",
                                                  "Gossip"};
    const AtomicModel *atomic = atomic_of(stage);
    if (!atomic) return false;
    for (uint32_t i = 0; i < RAIL_STEPS; i++)
        steps[i] = (RailStep){.name = names[i], .target = atomic->target};
    tell_steps(stage, atomic, steps);
    bool is_taken = atomic->taken != SIM_TIME_NEVER, is_paused = atomic->paused != SIM_TIME_NEVER;
    steps[CONNECT].is_done = atomic->copied != SIM_TIME_NEVER || is_taken;
    steps[COPY].is_done = is_paused || is_taken;
    steps[PAUSE].is_done = is_taken || atomic->is_lost;
    steps[TAKE_OVER].is_done = is_taken;
    uint32_t now = 0;
    while (now < RAIL_STEPS && steps[now].is_done) now++;
    if (now == RAIL_STEPS) return true;
    steps[now].is_now = true;
    bool has_ended = has_failed(atomic->gives) || has_failed(atomic->takes);
    if (is_taken || !has_ended) return true;
    steps[now].is_broken = true;
    bool is_cancelled = atomic->gives == ATOMIC_CANCELLED || atomic->takes == ATOMIC_CANCELLED;
    snprintf(steps[now].words, sizeof(steps[now].words), is_cancelled ? "cancelled" : "failed");
    return true;
}

/* ---- the way ---- */

/* The keys flow as long as they are copied, and so long that the eye can follow. */
static void draw_stream(const Stage *stage, const AtomicModel *atomic, Point from, Point to)
{
    const Model *model = stage->model;
    float ms = film_ms(stage->state, atomic->copied, model->time), way = to.x - from.x;
    float end = atomic->paused == SIM_TIME_NEVER
                    ? ms
                    : film_ms(stage->state, atomic->copied, atomic->paused);
    if (end < CROSS_MS) end = CROSS_MS;
    float front = ms / CROSS_MS * way, back = (ms - end) / CROSS_MS * way;
    float phase = fmodf(front, DOT_PITCH);
    if (stage->state->looks_closer) front = way, back = 0, phase = 0; /* a still picture */
    for (float x = phase; x <= way; x += DOT_PITCH) {
        if (x > front || x < back) continue;
        Point at = {from.x + x, from.y + (to.y - from.y) * x / way};
        draw_disc(stage->list, at, 3, stage->theme->invert, STROKE_NONE);
    }
}

static void two_lines(const Stage *stage, Point from, Point to, const char *head, const char *under)
{
    float middle = (from.x + to.x) / 2, top = fminf(from.y, to.y) - BAND_HEIGHT / 2;
    float room = to.x - from.x - 8;
    if (label_width(&stage->ui, TYPE_BODY_STRONG, head) > room) return;
    label_draw(&stage->ui, (Point){middle, top - WORDS_HIGH}, ALIGN_CENTER, TYPE_BODY_STRONG,
               stage->theme->text, head);
    if (label_width(&stage->ui, TYPE_BODY, under) > room) return;
    label_draw(&stage->ui, (Point){middle, top - WORDS_LOW}, ALIGN_CENTER, TYPE_BODY,
               stage->theme->text3, under);
}

static void tell_way(const Stage *stage, const AtomicModel *atomic, Point from, Point to)
{
    char head[48], under[48];
    const char *source = stage_host_name(stage, atomic->source);
    if (atomic_waits(atomic)) {
        snprintf(head, sizeof(head), "%s pauses all writes", source);
        snprintf(under, sizeof(under), "reads continue");
    } else if (atomic->copied != SIM_TIME_NEVER) {
        snprintf(head, sizeof(head), "%u of %u keys", atomic->came, atomic->keys);
        snprintf(under, sizeof(under), "%s still serves them", source);
    } else {
        return;
    }
    two_lines(stage, from, to, head, under);
}

void atomic_way(const Stage *stage, const AtomicModel *atomic, Point from, Point to, bool has_words)
{
    const Theme *theme = stage->theme;
    bool has_ended = atomic->released != SIM_TIME_NEVER || has_failed(atomic->takes);
    if (has_ended) return;
    HostLook look = stage_look(stage, atomic->source);
    Color hue = look.has_hue ? look.fill : theme->text2;
    draw_line(stage->list, from, to,
              stroke_solid(color_mix(theme->stage, hue, 0.35f), BAND_HEIGHT));
    if (atomic->copied != SIM_TIME_NEVER) draw_stream(stage, atomic, from, to);
    if (atomic_waits(atomic)) {
        Rect gate = {from.x + 2, from.y - BAND_HEIGHT, GATE_WIDTH, 2 * BAND_HEIGHT};
        draw_rect(stage->list, gate, 2, theme->danger, STROKE_NONE);
    }
    if (has_words) tell_way(stage, atomic, from, to);
}
