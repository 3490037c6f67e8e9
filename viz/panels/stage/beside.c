/* beside.c -- while many slots move, on a low stage: words on both sides of a client's box. There a
 * client has no card, and they say the same as its card (client_map.c). */
#include "viz/panels/stage/place.h"

#include "sim/base/bitset.h"
#include "viz/ui/label.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <stdio.h>

#define EDGE 16.0f
#define GAP  10.0f

typedef struct Beside {
    char known[40], sent_on[40];
    Rect left, right;
} Beside;

/* The longer words if they fit, else the shorter ones, else none. */
static void choose(const Stage *stage, float room, char out[40], const char *shorter)
{
    if (label_width(&stage->ui, TYPE_BODY, out) <= room) return;
    bool fits = label_width(&stage->ui, TYPE_BODY, shorter) <= room;
    snprintf(out, 40, "%s", fits ? shorter : "");
}

static bool find(const Stage *stage, HostId client, Beside *beside)
{
    char shorter[40];
    Rect box = stage_client_box(stage, client);
    float left = stage->rect.x + EDGE, right = rect_right(stage->rect) - EDGE;
    uint64_t lately[BITSET_WORDS_HOSTS];
    if (!stage->many || stage->many->moved == 0) return false;
    if (!stage->map.is_low || stage->map.seats.taken < 1) return false;
    many_clients(stage->model, stage->state, lately);
    if (!bitset_has(lately, client)) return false;
    for (uint32_t i = 0; i < stage->map.hosts + stage->map.clients; i++) {
        if (!stage_is_in_row(&stage->map, i)) continue;
        Rect other = stage_client_box(stage, (HostId)i);
        if (other.x < box.x) left = fmaxf(left, rect_right(other) + GAP);
        if (other.x > box.x) right = fminf(right, other.x - GAP);
    }
    beside->left = (Rect){left, box.y, box.x - GAP - left, box.h};
    beside->right = (Rect){rect_right(box) + GAP, box.y, right - rect_right(box) - GAP, box.h};
    uint32_t moved = stage->many->moved, known = stage_known_moves(stage, client);
    snprintf(beside->known, sizeof(beside->known), "%u of %u moves known", known, moved);
    snprintf(shorter, sizeof(shorter), "%u of %u known", known, moved);
    choose(stage, beside->left.w, beside->known, shorter);
    ManySentOn sent = many_sent_on(stage->model, stage->state, client);
    snprintf(beside->sent_on, sizeof(beside->sent_on), "%u MOVED/s, %u ASK/s", sent.moved,
             sent.asked);
    snprintf(shorter, sizeof(shorter), "%u MOVED, %u ASK", sent.moved, sent.asked);
    choose(stage, beside->right.w, beside->sent_on, shorter);
    for (uint32_t i = 0; i < stage->client_words.count; i++) { /* its trouble is the greater news */
        if (rect_meets(stage->client_words.rects[i], beside->right)) beside->sent_on[0] = '\0';
    }
    return true;
}

void placer_add_beside(Placer *placer, const Stage *stage)
{
    Beside beside;
    for (uint32_t i = 0; i < stage->map.hosts + stage->map.clients; i++) {
        if (!stage_is_in_row(&stage->map, i) || !find(stage, (HostId)i, &beside)) continue;
        if (beside.known[0]) placer_add_rect(placer, beside.left);
        if (beside.sent_on[0]) placer_add_rect(placer, beside.right);
    }
}

void stage_beside_clients(const Stage *stage)
{
    Beside beside;
    for (uint32_t i = 0; i < stage->map.hosts + stage->map.clients; i++) {
        if (!stage_is_in_row(&stage->map, i) || !find(stage, (HostId)i, &beside)) continue;
        label_in(&stage->ui, beside.left, ALIGN_RIGHT, 0, TYPE_BODY, stage->theme->text,
                 beside.known);
        label_in(&stage->ui, beside.right, ALIGN_LEFT, 0, TYPE_BODY, stage->theme->text2,
                 beside.sent_on);
    }
}
