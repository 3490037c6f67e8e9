/* transition.c -- animates from one still picture of a figure to the next; see transition.h. */
#include "viz/figures/diagram/transition.h"

#include "sim/base/assert.h"
#include "viz/draw/transform.h"
#include "viz/figures/diagram/vocabulary.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define TRAVEL_MS    700u
#define VALUE_MS     240u
#define MOVE_MS      500u
#define PARTITION_MS 600u
#define NO_MATCH     UINT32_MAX

typedef ARRAY_OF(uint32_t) Indexes;

typedef struct Transition {
    const Diagram *from, *to;
    Indexes before;       /* by object of the new picture: its index in the old one */
    Indexes after;        /* by object of the old picture: its index in the new one */
    float travel, change; /* progress from 0 to 1 of the new messages, and of all other changes */
    float following;      /* progress from 0 to 1 of a second wave of messages */
    DrawList *list;
} Transition;

/* Pairs the objects of two still pictures by id, using a hash table whose chains keep the order of `from`. */
static Transition match(const Diagram *from, const Diagram *to)
{
    Transition self = {.from = from, .to = to};
    uint32_t count = from->objects.count, buckets = count + 1;
    size_t size = ((size_t)buckets + count) * sizeof(uint32_t);
    uint32_t *first = memset(mem_alloc(NULL, size), 0xFF, size), *next = first + buckets;
    for (uint32_t i = count; i-- > 0;) {
        uint32_t *link = &first[from->objects.items[i].id % buckets];
        next[i] = *link;
        *link = i;
        array_push(NULL, &self.after, NO_MATCH);
    }
    for (uint32_t i = 0; i < to->objects.count; i++) {
        uint64_t id = to->objects.items[i].id;
        uint32_t *link = &first[id % buckets];
        while (*link < count && from->objects.items[*link].id != id) link = &next[*link];
        array_push(NULL, &self.before, *link);
        if (*link >= count) continue;
        self.after.items[*link] = i;
        *link = next[*link];
    }
    mem_free(NULL, first, size);
    return self;
}

static void release(Transition *self)
{
    array_deinit(NULL, &self->before);
    array_deinit(NULL, &self->after);
}

static const DiagramObject *earlier(const Transition *self, uint32_t index)
{
    uint32_t found = self->before.items[index];
    if (found == NO_MATCH) return NULL;
    SIM_ASSERT(self->from->objects.items != NULL);
    return &self->from->objects.items[found];
}

static const DrawItem *item_of(const Diagram *diagram, const DiagramObject *object, uint32_t index)
{
    return &diagram->list.items.items[object->first + index];
}

/* --- what has changed --- */

static bool is_near(float a, float b)
{
    return fabsf(a - b) < 0.5f;
}

static bool is_same_rect(Rect a, Rect b)
{
    return is_near(a.x, b.x) && is_near(a.y, b.y) && is_near(a.w, b.w) && is_near(a.h, b.h);
}

/* Whether one draw item can be morphed into the other by interpolation. */
static bool is_similar(const Transition *self, const DrawItem *a, const DrawItem *b)
{
    if (a->kind != b->kind || a->count != b->count || a->kind == DRAW_CELLS) return false;
    if (a->kind != DRAW_TEXT) return a->pattern == b->pattern;
    return a->face == b->face && is_near(a->size, b->size) && a->align == b->align &&
           strcmp(self->from->list.chars.items + a->first, self->to->list.chars.items + b->first) ==
               0;
}

static bool looks_same(const Transition *self, const DiagramObject *old, const DiagramObject *new)
{
    if (old->count != new->count || !is_same_rect(old->bounds, new->bounds)) return false;
    for (uint32_t i = 0; i < old->count; i++) {
        const DrawItem *a = item_of(self->from, old, i), *b = item_of(self->to, new, i);
        if (a->kind == DRAW_CELLS && b->kind == DRAW_CELLS) continue;
        if (!is_similar(self, a, b) || a->fill != b->fill || a->stroke.color != b->stroke.color ||
            !is_same_rect(a->rect, b->rect))
            return false;
    }
    return true;
}

static bool flies(const DiagramObject *old, const DiagramObject *new)
{
    if (new->entrance != ENTRANCE_FLY) return false;
    return !old || strcmp(old->value, new->value) != 0 ||
           (old->kind == OBJECT_KEY && (old->state == KEY_ABSENT || old->state == KEY_MISSED));
}

static uint32_t change_ms(const Transition *self, const DiagramObject *old,
                          const DiagramObject *new)
{
    if (!old) return new->entrance == ENTRANCE_RISE ? PARTITION_MS : VALUE_MS;
    if (looks_same(self, old, new)) return 0;
    bool is_actor = new->kind == OBJECT_NODE || new->kind == OBJECT_RANGE;
    if (is_actor && (old->state != new->state || old->host != new->host)) return MOVE_MS;
    bool is_solid = new->kind != OBJECT_LABEL && new->kind != OBJECT_SHAPE;
    return is_solid && !is_same_rect(old->bounds, new->bounds) ? MOVE_MS : VALUE_MS;
}

static uint32_t longer(uint32_t a, uint32_t b)
{
    return a > b ? a : b;
}

static TransitionTime time_of(const Transition *self)
{
    TransitionTime time = {0};
    bool has_wave[2] = {false, false};
    for (uint32_t i = 0; i < self->to->objects.count; i++) {
        const DiagramObject *new = &self->to->objects.items[i], *old = earlier(self, i);
        if (flies(old, new) || (!old && new->entrance == ENTRANCE_GROW))
            has_wave[new->follows] = true;
        time.travel = TRAVEL_MS * (uint32_t)(has_wave[0] + has_wave[1]);
        time.change = longer(time.change, change_ms(self, old, new));
    }
    for (uint32_t i = 0; i < self->from->objects.count; i++) {
        if (self->after.items[i] != NO_MATCH) continue;
        bool falls = self->from->objects.items[i].entrance == ENTRANCE_RISE;
        time.change = longer(time.change, falls ? PARTITION_MS : VALUE_MS);
    }
    return time;
}

TransitionTime transition_time(const Diagram *from, const Diagram *to)
{
    Transition self = match(from, to);
    TransitionTime time = time_of(&self);
    release(&self);
    return time;
}

/* --- drawing --- */

static float unit(float value)
{
    return fminf(fmaxf(value, 0), 1);
}

static float ease(float k)
{
    float rest = 2 - 2 * k;
    return k < 0.5f ? 4 * k * k * k : 1 - rest * rest * rest / 2;
}

static float mix(float a, float b, float k)
{
    return a + (b - a) * k;
}

static Color mix_color(Color a, Color b, float k)
{
    float alpha = mix((float)(a & 0xFF), (float)(b & 0xFF), k) / 255;
    return color_alpha(color_mix(a & 0xFF ? a : b, b & 0xFF ? b : a, k), alpha);
}

static Transform shift(Point from, Point to, float k)
{
    return (Transform){1, {(to.x - from.x) * k, (to.y - from.y) * k}};
}

static void copy(const Transition *self, const Diagram *diagram, const DiagramObject *object,
                 Transform transform, float alpha)
{
    draw_copy(self->list, &diagram->list, object->first, object->count, transform, alpha);
}

static void draw_between(const Transition *self, const DrawItem *a, uint32_t index, float k)
{
    draw_copy(self->list, &self->to->list, index, 1, TRANSFORM_NONE, 1);
    DrawItem *item = &self->list->items.items[self->list->items.count - 1];
    item->rect = (Rect){mix(a->rect.x, item->rect.x, k), mix(a->rect.y, item->rect.y, k),
                        mix(a->rect.w, item->rect.w, k), mix(a->rect.h, item->rect.h, k)};
    item->radius = mix(a->radius, item->radius, k);
    item->a0 = mix(a->a0, item->a0, k);
    item->a1 = mix(a->a1, item->a1, k);
    item->fill = mix_color(a->fill, item->fill, k);
    item->stroke.color = mix_color(a->stroke.color, item->stroke.color, k);
    item->stroke.width = mix(a->stroke.width, item->stroke.width, k);
    if (k < 0.5f) item->stroke.dash = a->stroke.dash;
    for (uint32_t i = 0; draw_item_has_points(item) && i < item->count; i++) {
        Point old = self->from->list.points.items[a->first + i];
        Point *point = &self->list->points.items[item->first + i];
        *point = (Point){mix(old.x, point->x, k), mix(old.y, point->y, k)};
    }
}

static bool has_clip(const Diagram *diagram, const DiagramObject *object)
{
    for (uint32_t i = 0; i < object->count; i++) {
        if (item_of(diagram, object, i)->kind == DRAW_CLIP) return true;
    }
    return false;
}

/* Draws an object that both pictures have. Matching items are interpolated; the others move with the object and fade.
 * An old text fades out before the new one fades in, since overlapping texts are unreadable. */
static void draw_change(const Transition *self, const DiagramObject *old, const DiagramObject *new)
{
    float k = self->change;
    Point from = rect_center(old->bounds), to = rect_center(new->bounds);
    if (has_clip(self->from, old) || has_clip(self->to, new)) {
        copy(self, self->from, old, shift(from, to, k), unit(2 - 2 * k));
        copy(self, self->to, new, shift(to, from, 1 - k), unit(2 * k));
        return;
    }
    for (uint32_t i = 0; i < longer(old->count, new->count); i++) {
        const DrawItem *a = i < old->count ? item_of(self->from, old, i) : NULL;
        const DrawItem *b = i < new->count ? item_of(self->to, new, i) : NULL;
        if (a && b && is_similar(self, a, b)) {
            draw_between(self, a, new->first + i, k);
            continue;
        }
        if (a)
            draw_copy(self->list, &self->from->list, old->first + i, 1, shift(from, to, k),
                      a->kind == DRAW_TEXT ? unit(1 - 2 * k) : 1 - k);
        if (b)
            draw_copy(self->list, &self->to->list, new->first + i, 1, shift(to, from, 1 - k),
                      b->kind == DRAW_TEXT ? unit(2 * k - 1) : k);
    }
}

static void draw_risen(const Transition *self, const Diagram *diagram, const DiagramObject *object,
                       float part)
{
    Rect visible = object->bounds;
    draw_clip(self->list, rect_take_bottom(&visible, visible.h * part));
    copy(self, diagram, object, TRANSFORM_NONE, 1);
    draw_unclip(self->list);
}

/* Draws an object that only the new picture has. It fades in late, so as not to overlap the texts that fade out. */
static void draw_entrance(const Transition *self, const DiagramObject *object)
{
    float travel = object->follows ? self->following : self->travel;
    switch (object->entrance) {
    case ENTRANCE_FADE:
        copy(self, self->to, object, TRANSFORM_NONE, unit(1.6f * self->change - 0.6f));
        break;
    case ENTRANCE_TRAVEL:
        copy(self, self->to, object, TRANSFORM_NONE, unit(2.5f * travel - 0.6f));
        break;
    case ENTRANCE_GROW:
        arrow_draw(self->list, self->to->paths.items + object->path_first, object->path_count,
                   object->arrow, travel);
        break;
    case ENTRANCE_RISE: draw_risen(self, self->to, object, self->change); break;
    case ENTRANCE_FLY: break; /* drawn later, above everything else */
    }
}

/* Fades out the objects that only the old picture has, from index `first` up to the next one that is in both. */
static void draw_exits(const Transition *self, uint32_t first, bool has_travel)
{
    for (uint32_t i = first; i < self->after.count && self->after.items[i] == NO_MATCH; i++) {
        const DiagramObject *object = &self->from->objects.items[i];
        bool is_message = object->entrance == ENTRANCE_GROW || object->entrance == ENTRANCE_TRAVEL;
        float gone = is_message && has_travel ? 4 * self->travel : 1.6f * self->change;
        if (object->entrance == ENTRANCE_RISE)
            draw_risen(self, self->from, object, 1 - self->change);
        else copy(self, self->from, object, TRANSFORM_NONE, unit(1 - gone));
    }
}

void transition_draw(DrawList *list, const Diagram *from, const Diagram *to, float part)
{
    Transition self = match(from, to);
    TransitionTime time = time_of(&self);
    float ms = part * (float)(time.travel + time.change);
    self.list = list;
    self.change = time.change ? ease(unit((ms - (float)time.travel) / (float)time.change)) : 1;
    self.travel = time.travel ? ease(unit(ms / TRAVEL_MS)) : self.change;
    self.following = time.travel > TRAVEL_MS ? ease(unit(ms / TRAVEL_MS - 1)) : self.travel;

    draw_exits(&self, 0, time.travel > 0);
    for (uint32_t i = 0; i < to->objects.count; i++) {
        const DiagramObject *new = &to->objects.items[i], *old = earlier(&self, i);
        if (!old) draw_entrance(&self, new);
        else if (!flies(old, new)) draw_change(&self, old, new);
        else if (self.travel < 1) copy(&self, from, old, TRANSFORM_NONE, 1);
        if (old) draw_exits(&self, self.before.items[i] + 1, time.travel > 0);
    }
    for (uint32_t i = 0; i < to->objects.count; i++) {
        const DiagramObject *new = &to->objects.items[i];
        if (flies(earlier(&self, i), new))
            copy(&self, to, new, shift(rect_center(new->bounds), new->origin, 1 - self.travel),
                 unit(8 * self.travel));
    }
    release(&self);
}
