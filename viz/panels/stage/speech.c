/* speech.c -- beside a node what a client asked it and what it answered; and how far each replica
 * is with the stream of its primary.
 *
 * Only where there is room: the Console has all of it. Offsets are shown while a shard is written
 * to, since in a quiet one they are only numbers. */
#include "viz/panels/stage/speech.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"
#include "viz/scene/talk.h"
#include "viz/ui/icon.h"
#include "viz/ui/label.h"

#include <math.h>
#include <stdio.h>
#include <strings.h>

#define LINES_MAX     3u
#define MANY          20u /* requests that are counted, not told */
#define WIDTH_MAX     236.0f
#define PADDING       9.0f
#define LAMP          16.0f
#define BOX_RADIUS    7.0f
#define FAR           40.0f /* px between a node and its box */
#define RING          1.26f /* where the stem begins, of the node's radius */
#define WRITTEN_SINCE (10 * SIM_SEC)
#define PINGS_BEHIND  (20 * STREAM_PING)
#define MARKS_MAX     4000u
#define LOW_WORDS     2u /* of a request, on a low stage */
#define PILL          17.0f
#define LINK_GAP      6.0f
#define NAMED_FROM    24.0f /* radius of a node with room for the word */

/* ---- what was asked ---- */

typedef struct Speech {
    HostId host;
    Talk talk;
    uint32_t count;
    char lines[LINES_MAX][72];
    Icon lamp; /* before the second line */
    bool has_lamp, is_error;
} Speech;

/* A key or value may hold any byte; those that nobody can read become dots. The carriage return at
 * the end of Redis's lines is nothing. */
static void take_line(Speech *speech, Text *text)
{
    uint32_t size = 0;
    for (uint32_t i = 0; i < text->size; i++) {
        char c = text->chars[i];
        if (c != '\r') text->chars[size++] = (unsigned char)c < ' ' || c == 127 ? '.' : c;
    }
    if (text->size > 0) text->chars[text->size = size] = '\0';
    if (text->size > 0 && speech->count < LINES_MAX)
        snprintf(speech->lines[speech->count++], sizeof(speech->lines[0]), "%s", text_chars(text));
    text_clear(text);
}

static void say_many(Speech *speech, uint32_t count, uint32_t errors, const char *noun, Text *text)
{
    text_append(text, "%u %s", count, noun);
    take_line(speech, text);
    if (errors == 0) text_append(text, "all OK");
    else if (errors == count) text_append(text, "%u errors", errors);
    else text_append(text, "%u OK, %u error%s", count - errors, errors, errors == 1 ? "" : "s");
    take_line(speech, text);
    speech->has_lamp = true;
    speech->is_error = errors > 0;
}

/* Leaves the first few words. */
static void cut_words(Text *text, uint32_t count)
{
    for (uint32_t i = 0; i < text->size; i++) {
        if (text->chars[i] != ' ' || --count > 0) continue;
        text->chars[i] = '\0';
        text->size = i;
    }
}

static void say_one(const Stage *stage, Speech *speech, Text *text)
{
    const Talk *talk = &speech->talk;
    talk_question(stage->model, talk, text);
    if (stage->map.is_low) cut_words(text, LOW_WORDS);
    take_line(speech, text);
    talk_answer(stage->model, talk, text);
    take_line(speech, text);
    if (!stage->map.is_low)
        talk_remark(stage->model, stage->state->index, speech->host, talk, text);
    if (text->size == 0 && talk->fed > 0)
        text_append(text, "and %u write%s/s", talk->fed, talk->fed == 1 ? "" : "s");
    take_line(speech, text);
    speech->has_lamp = talk->ended != 0;
    speech->is_error = talk->is_error;
}

static void speak(const Stage *stage, Speech *speech)
{
    Text text = {0};
    const Talk *talk = &speech->talk;
    if (talk->requests > MANY) say_many(speech, talk->requests, talk->errors, "requests", &text);
    else if (talk->asked) say_one(stage, speech, &text);
    else if (talk->fed) say_many(speech, talk->fed, 0, "writes/s", &text);
    speech->lamp = speech->is_error ? ICON_CROSS : ICON_CHECK;
    text_deinit(&text);
}

static TypeRole role_of(uint32_t line)
{
    return line == 0 ? TYPE_TABLE : line == 1 ? TYPE_BODY_STRONG : TYPE_BODY;
}

static Rect size_of(const Stage *stage, const Speech *speech)
{
    Rect size = {0, 0, 0, 6};
    for (uint32_t i = 0; i < speech->count; i++) {
        float width = label_width(&stage->ui, role_of(i), speech->lines[i]);
        if (i == 1 && speech->has_lamp) width += LAMP;
        if (width > size.w) size.w = width;
        size.h += type_style(role_of(i), stage->ui.projector).line;
    }
    size.w = fminf(WIDTH_MAX, ceilf(size.w) + 2 * PADDING);
    return size;
}

/* Do words stand there that are not of the node itself? */
static bool is_covered(const Placer *placer, const HostPlace *node, Point at)
{
    for (uint32_t i = 0; i < placer->rect_count; i++) {
        if (rect_contains(placer->rects[i], at) && !rect_contains(placer->rects[i], node->at))
            return true;
    }
    return false;
}

/* The stroke between a box and its node. It begins behind words that stand between the two. */
static void draw_stem(const Stage *stage, const Placer *placer, Rect box, const HostPlace *node)
{
    Point c = node->at, to = c;
    if (c.x < box.x) to.x = box.x;
    if (c.x > rect_right(box)) to.x = rect_right(box);
    if (c.y < box.y) to.y = box.y;
    if (c.y > rect_bottom(box)) to.y = rect_bottom(box);
    float dx = to.x - c.x, dy = to.y - c.y, length = sqrtf(dx * dx + dy * dy) + 0.001f;
    float from = node->radius * RING;
    dx /= length;
    dy /= length;
    for (float at = from; at < length; at++) {
        if (is_covered(placer, node, (Point){c.x + dx * at, c.y + dy * at})) from = at + 1;
    }
    draw_line(stage->list, (Point){c.x + dx * from, c.y + dy * from}, to,
              stroke_solid(stage->theme->text3, 1.5f));
}

/* Beside the node, or not far from it. */
static Placed find_place(const Stage *stage, const Placer *placer, const HostPlace *node, Rect size)
{
    float reach = node->radius * NODE_REACH;
    Placed place = placer_beside(placer, node->at, reach, size.w, size.h,
                                 rect_center(stage->map.field), NULL, NULL);
    if (place.found) return place;
    place = placer_near(placer, node->at, size.w, size.h);
    Point middle = rect_center(place.rect);
    float dx = middle.x - node->at.x, dy = middle.y - node->at.y;
    float most = reach + (size.w + size.h) / 2 + FAR;
    place.found = place.found && dx * dx + dy * dy < most * most;
    return place;
}

static void draw_speech(const Stage *stage, Placer *placer, const Speech *speech)
{
    const Theme *theme = stage->theme;
    const HostPlace *node = &stage->plan->places.items[speech->host];
    Rect size = size_of(stage, speech);
    Placed place = find_place(stage, placer, node, size);
    if (!place.found) return;
    draw_stem(stage, placer, place.rect, node);
    placer_add_rect(placer, place.rect);
    draw_rect(stage->list, place.rect, BOX_RADIUS, theme->raised, stroke_solid(theme->line2, 1));
    Rect rest = rect_inset(place.rect, PADDING, 3);
    for (uint32_t i = 0; i < speech->count; i++) {
        TypeRole role = role_of(i);
        Rect line = rect_take_top(&rest, type_style(role, stage->ui.projector).line);
        Color color = i == 0 ? theme->text2 : theme->text;
        if (i == 1 && speech->is_error) color = theme->danger_text;
        if (i == 1 && speech->has_lamp) {
            Rect lamp = rect_take_left(&line, LAMP);
            icon_draw(stage->list, speech->lamp, (Point){lamp.x + 5, lamp.y + lamp.h / 2}, 11,
                      color);
        }
        label_in(&stage->ui, line, ALIGN_LEFT, 0, role, color, speech->lines[i]);
    }
}

/* While slots move, rail, trays and the tab Commands say what operators do. */
static bool is_shown_as_move(const Stage *stage, const Talk *talk)
{
    TraceRecord asked;
    bool is_counted = talk->requests > MANY && !stage->many; /* an operation sends hundreds */
    if (stage->map.seats.form == MOVE_NONE || talk->asked == 0 || is_counted) return false;
    trace_get(stage->model->trace, talk->asked, &asked);
    if (asked.type != TRACE_CALL_SENT) return false;
    TraceText word = request_word(asked.u.CALL_SENT.command, 0);
    return word.size == 7 && (strncasecmp(word.chars, "migrate", 7) == 0 ||
                              strncasecmp(word.chars, "cluster", 7) == 0);
}

/* Who waits comes first, then the latest. */
static bool is_before(const Speech *a, const Speech *b)
{
    bool a_waits = a->talk.asked && !a->talk.ended, b_waits = b->talk.asked && !b->talk.ended;
    if (a_waits != b_waits) return a_waits;
    return a->talk.since > b->talk.since;
}

void stage_speeches(const Stage *stage, Placer *placer)
{
    Talk talks[RING_HOSTS_MAX];
    Speech speeches[RING_HOSTS_MAX];
    uint32_t count = 0;
    if (stage->observer != HOST_NONE) return; /* a node knows nothing of others' clients */
    talks_find(stage->model, stage->state->index, talks, stage->map.hosts);
    real_talks(stage->model, stage->state, talks, stage->map.hosts);
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        Speech speech = {.host = (HostId)i, .talk = talks[i]};
        if (!stage_is_running(stage, (HostId)i)) continue;
        if (is_shown_as_move(stage, &talks[i])) continue;
        speak(stage, &speech);
        if (speech.count == 0) continue;
        uint32_t at = count++;
        for (; at > 0 && is_before(&speech, &speeches[at - 1]); at--)
            speeches[at] = speeches[at - 1];
        speeches[at] = speech;
    }
    for (uint32_t i = 0; i < count; i++) draw_speech(stage, placer, &speeches[i]);
}

/* ---- how far the copies are ---- */

/* Which hosts' streams have grown lately by more than pings. */
static void find_written(const Stage *stage, bool *is_written)
{
    const RunIndex *index = stage->state->index;
    uint32_t i = index ? run_index_stream(index, stage->model->state.seq) : 0;
    for (uint32_t n = 0; i-- > 0 && n < MARKS_MAX; n++) {
        const StreamMark *mark = &index->stream.items[i];
        if (mark->time + WRITTEN_SINCE < stage->model->time) break;
        if (mark->host < stage->map.hosts && mark->grown != STREAM_PING && mark->grown > 0)
            is_written[mark->host] = true;
    }
}

static Rect pill_at(const Stage *stage, Point at, const char *words)
{
    float width = label_width(&stage->ui, TYPE_AXIS, words) + 12;
    return (Rect){at.x - width / 2, at.y - PILL / 2, width, PILL};
}

static void draw_pill(const Stage *stage, Placer *placer, Point at, bool is_news, const char *words)
{
    const Theme *theme = stage->theme;
    Rect pill = pill_at(stage, at, words);
    draw_rect(stage->list, pill, PILL / 2, is_news ? theme->invert : theme->raised,
              stroke_solid(theme->stage, 1));
    label_in(&stage->ui, pill, ALIGN_CENTER, 0, TYPE_AXIS, is_news ? theme->ink : theme->text2,
             words);
    placer_add_rect(placer, pill);
}

/* Small nodes stand close together, and words of clients between them. */
static bool touches_others(const Stage *stage, HostId host, Rect pill)
{
    for (uint32_t i = 0; i < stage->client_words.count; i++) {
        Rect words = stage->client_words.rects[i];
        if (pill.x < rect_right(words) && words.x < rect_right(pill) &&
            pill.y < rect_bottom(words) && words.y < rect_bottom(pill))
            return true;
    }
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        const HostPlace *place = &stage->plan->places.items[i];
        float x = fminf(fmaxf(place->at.x, pill.x), rect_right(pill));
        float y = fminf(fmaxf(place->at.y, pill.y), rect_bottom(pill));
        float dx = place->at.x - x, dy = place->at.y - y, reach = place->radius * RING;
        if (i != host && dx * dx + dy * dy < reach * reach) return true;
    }
    return false;
}

/* Below the node: its offset or, while versions differ, which one it runs. */
static void draw_below(const Stage *stage, Placer *placer, HostId host, StageWords *drawn)
{
    const Model *model = stage->model;
    const HostPlace *place = &stage->plan->places.items[host];
    char words[40];
    if (place->radius < NAMED_FROM) return; /* it would hide the next node */
    if (model_is_mixed(model))
        snprintf(words, sizeof(words), "%s",
                 model->versions.items[model->hosts.items[host].version].name.chars);
    else
        snprintf(words, sizeof(words), "offset %llu",
                 (unsigned long long)model->state.hosts.items[host].repl_offset);
    Point at = {place->at.x, place->at.y + place->radius * NODE_REACH};
    Rect pill = pill_at(stage, at, words);
    for (uint32_t i = 0; i < drawn->count; i++) { /* where nodes stand close, one of two has it */
        Rect other = drawn->rects[i];
        if (pill.x < rect_right(other) && other.x < rect_right(pill) &&
            pill.y < rect_bottom(other) && other.y < rect_bottom(pill))
            return;
    }
    if (touches_others(stage, host, pill)) return;
    draw_pill(stage, placer, at, false, words);
    if (drawn->count < STAGE_WORDS_MAX) drawn->rects[drawn->count++] = pill;
}

/* Beside the link to the primary, on the side away from the middle: the stream flies on the link.
 */
static Point beside_link(const Stage *stage, HostId replica, HostId primary, float width)
{
    StagePath path = stage_path(stage, primary, replica, true);
    Point at = path_at(&path, (path.from + path.to) / 2), center = rect_center(stage->map.field);
    float dx = path.b.x - path.a.x, dy = path.b.y - path.a.y;
    float length = sqrtf(dx * dx + dy * dy) + 0.001f;
    Point away = {-dy / length, dx / length};
    if (away.x * (at.x - center.x) + away.y * (at.y - center.y) < 0)
        away = (Point){-away.x, -away.y};
    float reach = fabsf(away.x) * width / 2 + fabsf(away.y) * PILL / 2 + LINK_GAP;
    return (Point){at.x + away.x * reach, at.y + away.y * reach};
}

/* The free place nearest to the replica; with zones, in its own one if there is any. */
static Placed near_replica(const Stage *stage, Placer *placer, HostId replica, Rect pill)
{
    const StageMap *map = &stage->map;
    Point at = stage->plan->places.items[replica].at;
    Rect bounds = placer->bounds;
    if (map->has_zones) placer->bounds = rect_inset(map->zones[map->zone_of[replica]], 4, 4);
    Placed place = placer_near(placer, at, pill.w, pill.h);
    placer->bounds = bounds;
    return place.found ? place : placer_near(placer, at, pill.w, pill.h);
}

/* At the link, or near the replica where something else stands there. */
static void draw_lag(const Stage *stage, Placer *placer, HostId replica, HostId primary,
                     uint64_t bytes)
{
    char words[64];
    snprintf(words, sizeof(words), "%s lags by %llu bytes", stage_host_name(stage, replica),
             (unsigned long long)bytes);
    float width = pill_at(stage, (Point){0, 0}, words).w;
    Point at = beside_link(stage, replica, primary, width);
    if (!placer_is_free(placer, pill_at(stage, at, words))) {
        Placed place = near_replica(stage, placer, replica, pill_at(stage, at, words));
        if (!place.found) return;
        at = rect_center(place.rect);
    }
    draw_pill(stage, placer, at, true, words);
}

/* How many bytes of its primary's stream a replica has not got yet; `is_told`: is it worth a word? */
static uint64_t lag_of(const Stage *stage, HostId replica, HostId primary, const bool *is_written,
                       bool *is_told)
{
    const HostState *hosts = stage->model->state.hosts.items;
    uint64_t ahead = hosts[primary].repl_offset, has = hosts[replica].repl_offset;
    bool is_written_to = is_written[replica] || is_written[primary];
    bool is_behind = ahead > has + (is_written_to ? 0 : PINGS_BEHIND);
    *is_told = is_written_to || is_behind;
    return is_behind ? ahead - has : 0;
}

void stage_offsets(const Stage *stage, Placer *placer)
{
    bool is_written[RING_HOSTS_MAX] = {false}, has_offset[RING_HOSTS_MAX] = {false};
    HostId primaries[RING_HOSTS_MAX];
    uint64_t lags[RING_HOSTS_MAX] = {0};
    if (stage->observer != HOST_NONE) return;
    find_written(stage, is_written);
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        bool is_told;
        primaries[i] = stage_host_of(stage, stage->model->state.hosts.items[i].repl_primary);
        if (!stage_is_running(stage, (HostId)i) || primaries[i] >= stage->map.hosts) continue;
        if (!stage_is_running(stage, primaries[i])) continue;
        lags[i] = lag_of(stage, (HostId)i, primaries[i], is_written, &is_told);
        if (is_told) has_offset[i] = has_offset[primaries[i]] = true;
    }
    /* Offsets have their place at the node; what a replica lacks can make way. */
    StageWords drawn = {0};
    bool is_mixed = model_is_mixed(stage->model);
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        bool has_version = is_mixed && stage_is_running(stage, (HostId)i);
        if (has_offset[i] || has_version) draw_below(stage, placer, (HostId)i, &drawn);
    }
    for (uint32_t i = 0; i < stage->map.hosts; i++) {
        if (lags[i] > 0) draw_lag(stage, placer, (HostId)i, primaries[i], lags[i]);
    }
}
