/* legs.c -- a client's question for the slot that moves, when the first answer is a redirection: four
 * numbered legs, there and back, there and back. On a low stage their words stand beside the client.
 *
 * The first time one leg comes after the other, so that a class can follow; then they stay as long as
 * clients are sent on, and only the question changes now and then. ASK is dashed, since it is meant for
 * one time. */
#include "viz/panels/stage/place.h"
#include "viz/scene/asked.h"

#include "viz/ui/control.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define LEG_MS     600.0f /* of wall time, for each */
#define ROOM       52.0f  /* between trays and client; with less there are no words */
#define ROOM_LEAST 26.0f
#define DISC       10.0f
#define PILL       22.0f
#define LEGS       4u
#define WORDS_LEG  64u
#define KEY_LINE   21.0f /* beside the client of a low stage: a line for each leg */
#define KEY_EDGE   16.0f
#define KEY_GAP    8.0f
#define KEY_LEAST  100.0f

/* How many legs are seen by now, the last one in part. The answer comes when it is there. */
static float legs_by_now(const Stage *stage)
{
    const SentOn *sent = &stage->sent_on;
    float speed = stage->state->speed_permille > 0 ? (float)stage->state->speed_permille : 1000;
    float ms = (float)(stage->model->time - sent->first) / 1e3f / speed;
    return fminf(ms / LEG_MS, sent->is_answered ? LEGS : LEGS - 1);
}

/* 0: to the source, 1: back, 2: to the target, 3: back. Ways there are the inner ones. */
static StagePath leg_path(const Rect trays[2], Rect box, uint32_t leg)
{
    const Rect *tray = &trays[leg / 2];
    bool is_left = rect_center(*tray).x < rect_center(box).x, is_back = leg % 2 == 1;
    float inwards = is_back ? 0.3f : 0.72f, side = is_left ? 0.12f : 0.88f;
    Point at_tray = {tray->x + tray->w * (is_left ? inwards : 1 - inwards), rect_bottom(*tray) + 3};
    Point at_box = {box.x + box.w * side, box.y - 2};
    if (is_back) at_box = (Point){is_left ? box.x - 2 : rect_right(box) + 2, box.y + box.h / 2};
    Point control = {at_tray.x, at_box.y - (at_box.y - at_tray.y) * 0.15f};
    StagePath path = {.a = at_box, .control = control, .b = at_tray, .from = 0, .to = 1};
    if (is_back) path.a = at_tray, path.b = at_box;
    return path;
}

/* "GET {cart58}:6", "ASK n4: only this once", "ASKING, GET {cart58}:6", "\"6 apples\"". */
static void leg_words(const Stage *stage, uint32_t leg, char out[WORDS_LEG])
{
    const SentOn *sent = &stage->sent_on;
    const char *target = stage_host_name(stage, stage->moving.target);
    Text words = {0};
    if (leg == 1) {
        text_append(&words, sent->is_ask ? "ASK %s: one request" : "MOVED %s: permanent", target);
    } else if (leg == 3) {
        if (sent->event) asked_answer(stage->model, sent->event, &words);
        else text_append(&words, "reply");
    } else {
        if (leg == 2 && sent->is_ask) text_append(&words, "ASKING, ");
        if (sent->event) asked_question(stage->model, sent->event, &words);
        else text_append(&words, "request");
    }
    snprintf(out, WORDS_LEG, "%s", text_chars(&words));
    text_deinit(&words);
}

static void draw_number(const Stage *stage, Point at, uint32_t leg)
{
    char number[4];
    snprintf(number, sizeof(number), "%u", leg + 1);
    draw_disc(stage->list, at, DISC + 2, stage->theme->stage, STROKE_NONE);
    draw_disc(stage->list, at, DISC, stage->theme->invert, STROKE_NONE);
    label_in(&stage->ui, (Rect){at.x - DISC, at.y - DISC, 2 * DISC, 2 * DISC}, ALIGN_CENTER, 0,
             TYPE_TOKEN, stage->theme->ink, number);
}

/* An answer is a pill on the side away from the client, inside the stage. */
static void draw_answer(const Stage *stage, Point at, bool is_left, uint32_t leg, const char *words)
{
    float width = control_pill_width(&stage->ui, PILL, TYPE_BODY_STRONG, words);
    Point middle = {at.x + (is_left ? -1 : 1) * (width / 2 + DISC + 4), at.y};
    float least = stage->rect.x + 4 + width / 2, most = rect_right(stage->rect) - 4 - width / 2;
    middle.x = fminf(fmaxf(middle.x, least), most);
    control_pill_at(&stage->ui, middle, PILL, leg == 1 && stage->sent_on.is_ask, words);
    at.x = is_left ? fmaxf(at.x, middle.x + width / 2 + DISC + 2)
                   : fminf(at.x, middle.x - width / 2 - DISC - 2);
    draw_number(stage, at, leg);
}

/* The number on the line; the words of a question stand between the two ways there. */
static void draw_words(const Stage *stage, const StagePath *path, uint32_t leg, Rect box,
                       float room)
{
    char words[WORDS_LEG];
    bool is_left = path->a.x + path->b.x < 2 * rect_center(box).x;
    Point at = path_at(path, leg % 2 ? 0.5f : 0.6f);
    leg_words(stage, leg, words);
    if (leg % 2 == 1) {
        draw_answer(stage, at, is_left, leg, words);
        return;
    }
    float x = at.x + (is_left ? 1 : -1) * (DISC + 6);
    float width = label_width(&stage->ui, TYPE_TABLE, words);
    if (width <= room)
        label_draw(&stage->ui, (Point){x, at.y + 5}, is_left ? ALIGN_LEFT : ALIGN_RIGHT, TYPE_TABLE,
                   stage->theme->text, words);
    draw_number(stage, at, leg);
}

/* ---- a low stage ---- */

/* Free room beside the client for the words of two legs, below the tray of their node. */
static Rect side_of(const Stage *stage, const Rect trays[2], Rect box, uint32_t node)
{
    bool is_left = rect_center(trays[node]).x < rect_center(box).x;
    float line = leg_path(trays, box, 2 * node + 1).a.x, top = rect_bottom(box) - 2 * KEY_LINE;
    float left = is_left ? stage->rect.x + KEY_EDGE : fmaxf(line, rect_right(box)) + KEY_GAP;
    float right = is_left ? fminf(line, box.x) - KEY_GAP : rect_right(stage->rect) - KEY_EDGE;
    return (Rect){left, top, right - left, 2 * KEY_LINE};
}

/* False: other clients stand there, or this one stands aside. */
static bool find_sides(const Stage *stage, const Rect trays[2], Rect box, Rect sides[2])
{
    float middle = rect_center(box).x;
    bool is_between = (rect_center(trays[0]).x < middle) != (rect_center(trays[1]).x < middle);
    if (!stage->map.is_low || !is_between) return false;
    for (uint32_t i = 0; i < 2; i++) {
        sides[i] = side_of(stage, trays, box, i);
        if (sides[i].w < KEY_LEAST || sides[i].y < rect_bottom(trays[i])) return false;
        for (uint32_t k = 0; k < stage->map.hosts + stage->map.clients; k++) {
            if (!stage_is_in_row(&stage->map, k)) continue;
            Rect other = stage_client_box(stage, (HostId)k);
            if (other.x < rect_right(sides[i]) && sides[i].x < rect_right(other)) return false;
        }
    }
    return true;
}

/* "GET {cart58}:6" as "GET :6": all keys of a slot have the same tag, as a rule. */
static void leave_out_tag(char *words)
{
    char *open = strchr(words, '{'), *close = open ? strchr(open, '}') : NULL;
    if (close && close[1] != '\0' && close[1] != ' ') memmove(open, close + 1, strlen(close));
}

static void draw_beside(const Stage *stage, const Rect sides[2], uint32_t leg)
{
    char words[WORDS_LEG];
    Rect line = {sides[leg / 2].x, sides[leg / 2].y + KEY_LINE * (float)(leg % 2), sides[leg / 2].w,
                 KEY_LINE};
    draw_number(stage, (Point){line.x + DISC, line.y + KEY_LINE / 2}, leg);
    rect_take_left(&line, 2 * DISC + 6);
    leg_words(stage, leg, words);
    leave_out_tag(words);
    if (leg == 1) words[strcspn(words, ":")] = '\0';
    if (leg == 2 && label_width(&stage->ui, TYPE_TABLE, words) > line.w)
        words[strcspn(words, ",")] = '\0';
    TypeRole role = leg % 2 ? TYPE_BODY_STRONG : TYPE_TABLE;
    label_in(&stage->ui, line, ALIGN_LEFT, 0, role, stage->theme->text, words);
}

/* Without room beside the client only the answer has words, above it. */
static void draw_short_words(const Stage *stage, Rect box)
{
    char words[40];
    bool is_ask = stage->sent_on.is_ask;
    snprintf(words, sizeof(words), "%s %s", is_ask ? "ASK" : "MOVED",
             stage_host_name(stage, stage->moving.target));
    float width = control_pill_width(&stage->ui, PILL, TYPE_BODY_STRONG, words);
    Point at = {box.x + box.w / 2, box.y - PILL / 2 - 4};
    if (width < box.w * 0.7f - 4 * DISC) control_pill_at(&stage->ui, at, PILL, is_ask, words);
}

/* ---- all ---- */

/* Where the legs are: the trays, and the client; false: there are none, or there is no room. */
static bool find_room(const Stage *stage, Rect trays[2], Rect *box)
{
    HostId client = stage->sent_on.client;
    if (!stage->has_sent_on || client >= stage->map.hosts + stage->map.clients) return false;
    if (!stage_tray_rects(stage, trays)) return false;
    *box = stage_client_area(stage, client);
    return box->y - rect_bottom(trays[0]) >= ROOM_LEAST;
}

HostId stage_legs_client(const Stage *stage)
{
    Rect trays[2], box;
    return find_room(stage, trays, &box) ? stage->sent_on.client : HOST_NONE;
}

/* Kept free before the first client is sent on, too: else the words beside the nodes would jump. */
static void add_sides(Placer *placer, const Stage *stage)
{
    Rect trays[2], sides[2];
    uint32_t end = stage->map.hosts + stage->map.clients, client = 0;
    while (client < end && !stage_is_in_row(&stage->map, client)) client++;
    if (stage->has_sent_on) client = stage->sent_on.client;
    if (client >= end || !stage_tray_rects(stage, trays)) return;
    if (!find_sides(stage, trays, stage_client_area(stage, (HostId)client), sides)) return;
    for (uint32_t i = 0; i < 2; i++) placer_add_rect(placer, sides[i]);
}

/* Boxes of words stand elsewhere, also while not all legs are seen: else they would jump. */
void placer_add_legs(Placer *placer, const Stage *stage)
{
    Rect trays[2], box;
    add_sides(placer, stage);
    if (!find_room(stage, trays, &box)) return;
    float top = rect_bottom(trays[0]), left = fminf(trays[0].x, trays[1].x);
    float right = fmaxf(rect_right(trays[0]), rect_right(trays[1]));
    placer_add_rect(placer, (Rect){left, top, right - left, box.y - top});
}

void stage_legs(const Stage *stage)
{
    Rect trays[2], box, sides[2];
    if (!find_room(stage, trays, &box)) return;
    float high = box.y - rect_bottom(trays[0]), legs = legs_by_now(stage);
    float wide = fabsf(rect_center(trays[0]).x - rect_center(trays[1]).x);
    bool has_sides = find_sides(stage, trays, box, sides);
    for (uint32_t i = 0; i < LEGS && (float)i < legs; i++) {
        StagePath path = leg_path(trays, box, i);
        float part = fminf(legs - (float)i, 1);
        bool is_dashed = stage->sent_on.is_ask && (i == 1 || i == 2);
        Color color = i == 3 ? stage->theme->text3 : stage->theme->text;
        path_draw(stage, &path, 0, part,
                  is_dashed ? stroke_dashed(color, 1.75f, 7, 5) : stroke_solid(color, 1.75f));
        if (has_sides) draw_beside(stage, sides, i);
        if (part < 1) continue;
        path_arrow(stage, &path, 1, 1, color);
        if (!stage->map.is_low && high >= ROOM) draw_words(stage, &path, i, box, wide / 2);
        else draw_number(stage, path_at(&path, 0.5f), i);
    }
    if (stage->map.is_low && !has_sides && legs >= 2 && high >= ROOM) draw_short_words(stage, box);
}
