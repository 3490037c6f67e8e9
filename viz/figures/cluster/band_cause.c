/* band_cause.c -- shows what the caption of a walkthrough is about: it draws the recorded cause as rings and
 * arrows, and gives faulty links such arrows too; see bands.h. It derives no cause itself. */
#include "viz/figures/cluster/bands.h"

#include "sim/analysis/episodes/episodes.h"
#include "viz/figures/cluster/describe.h"

#include <math.h>

#define RINGS_MAX    12U
#define CAUSE_ARROWS 3U
#define ARROW_STUB                                                                                 \
    22.0F /* least length of the segment with which an arrow leaves or reaches a node */
#define LABEL_HEIGHT 26.0F
#define LANE_STEP    3.0F

/* One of the two sets of hosts in a cause. */
typedef enum Party { PARTY_NONE, PARTY_WHO, PARTY_OTHER } Party;

typedef struct CauseLook {
    Party blamed; /* these nodes get a warning ring */
    Party
        noted; /* these nodes get `note`, which the name of the other party completes if it ends with a space */
    const char *note;
    Party sender; /* arrows with the label `message` lead from these nodes to the other party */
    PillKind kind;
    const char *message;
} CauseLook;

/* The forms without a row need none: every node has a note with its own recorded reason. */
static const CauseLook cause_looks[RECORDED_COUNT] = {
    [RECORDED_MIGRATE] = {PARTY_WHO, PARTY_WHO, "waits for ", PARTY_WHO, PILL_REQUEST, "MIGRATE"},
    [RECORDED_SCRIPT] = {.blamed = PARTY_WHO},
    [RECORDED_DISK_WAIT] = {.blamed = PARTY_WHO},
    [RECORDED_LONG_COMMAND] = {.blamed = PARTY_WHO},
    [RECORDED_STILL_MARKED] = {.blamed = PARTY_OTHER},
    [RECORDED_FAILED_OWNER] = {.blamed = PARTY_OTHER},
    [RECORDED_BUS_CLOSED] = {.blamed = PARTY_WHO},
    [RECORDED_REPLICA_CLOSED] = {.blamed = PARTY_WHO},
    [RECORDED_VOTERS_STOPPED] = {PARTY_WHO, PARTY_WHO, .note = "cannot vote"},
    [RECORDED_LEFT_BEHIND] = {.blamed = PARTY_WHO},
    [RECORDED_NO_REPLICA] = {PARTY_WHO, PARTY_WHO, .note = "has no replica"},
    [RECORDED_REPLICA_AWAY] = {PARTY_OTHER, PARTY_OTHER, .note = "cannot replace "},
    [RECORDED_VOTE_REFUSED] = {PARTY_WHO, PARTY_NONE, NULL, PARTY_OTHER, PILL_ERROR,
                               "vote refused"},
    [RECORDED_ELECTION_LOST] = {.blamed = PARTY_WHO},
    [RECORDED_ELECTION_MISSED] = {.blamed = PARTY_WHO},
    [RECORDED_STALE_DATA] = {.blamed = PARTY_WHO},
    [RECORDED_NEVER_SYNCED] = {.blamed = PARTY_WHO},
    [RECORDED_NO_FAILOVER] = {.blamed = PARTY_WHO},
    [RECORDED_SPLIT_BRAIN] = {PARTY_WHO, PARTY_WHO, .note = "still accepts writes"},
    [RECORDED_MISSING_WRITES] = {.blamed = PARTY_WHO},
    [RECORDED_HIDDEN_KEYS] = {.blamed = PARTY_WHO},
    [RECORDED_OPEN_SLOT] = {.sender = PARTY_WHO, .kind = PILL_ASK, .message = "ASK"},
    [RECORDED_STALE_MAP] = {.blamed = PARTY_OTHER},
    [RECORDED_IMPORT_BLOCKED] = {.blamed = PARTY_WHO},
    [RECORDED_WRONG_ADDRESS] = {.blamed = PARTY_WHO},
    [RECORDED_STALE_ADDRESS] = {.blamed = PARTY_WHO},
    [RECORDED_NEW_IDENTITY] = {.blamed = PARTY_WHO},
    [RECORDED_WRONG_MASTERAUTH] = {.blamed = PARTY_WHO}};

static const HostBits *party_hosts(const Bands *self, Party party)
{
    static const HostBits none;
    const Clause *data = &self->input->caption->cause.data;
    return party == PARTY_WHO ? &data->who : party == PARTY_OTHER ? &data->other : &none;
}

static const HostBits *opposite_hosts(const Bands *self, Party party)
{
    return party_hosts(self, party == PARTY_WHO ? PARTY_OTHER : PARTY_WHO);
}

/* --- nodes --- */

void bands_read_caption(Bands *self)
{
    const Caption *caption = self->input->caption;
    const HostBits *blamed =
        caption ? party_hosts(self, cause_looks[caption->cause.form].blamed) : NULL;
    bool are_few = blamed && hosts_count(blamed) <= RINGS_MAX;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->is_named =
            bitset_has(caption ? caption->named.words : self->input->named, member->look.host);
        member->is_cause = are_few && hosts_has(blamed, member->look.host);
    }
}

FigureText bands_cause_text(const Bands *self, const Member *member)
{
    if (!self->input->caption) return (FigureText){""};
    const RecordedCause *cause = &self->input->caption->cause;
    const CauseLook *look = &cause_looks[cause->form];
    if (!hosts_has(party_hosts(self, look->noted), member->look.host)) return (FigureText){""};
    if (look->note[strlen(look->note) - 1] != ' ') return bands_text("%s", look->note);
    if (cause->form == RECORDED_REPLICA_AWAY && hosts_count(&cause->data.who) > 1)
        return bands_text("cannot take over");
    const Member *other =
        bands_member(self, bitset_next(opposite_hosts(self, look->noted)->words, HOSTS_MAX, 0));
    return other ? bands_text("%s%s", look->note, other->look.name) : (FigureText){""};
}

/* --- arrows --- */

/* The path of an arrow. It runs from a node to a horizontal *lane*, along that, and on to the other node. */
typedef struct CausePath {
    Point points[6];
    uint32_t count;
    Rect label; /* 0 px wide if there is no room for it */
    float cost;
} CausePath;

/* Writes the points from the edge of a node to the lane at `y`: straight from its top or bottom if nothing is in the
 * way, or else from its left side. `side` is -1 or 1, towards the other node. Returns their number, or 0. */
static uint32_t find_exit(const Bands *self, const Member *member, float y, float side,
                          Point points[3])
{
    Rect node = member->rect;
    Point center = rect_center(node);
    float down = y > center.y ? 1.0F : -1.0F, edge = center.y + down * (node.h / 2 + 5);
    float x = center.x + (down < 0 ? 0.25F

                                   : side * 0.25F) *
                             node.w;
    points[0] = (Point){x, edge};
    points[1] = (Point){x, y};
    if (down * (y - edge) >= ARROW_STUB - 5 &&
        !bands_is_taken(self, diagram_box((Point){x, edge + down * 12}, points[1], 2)))
        return 2;
    x = node.x - ARROW_STUB - 5;
    points[0] = (Point){node.x - 5, center.y};
    points[1] = (Point){x, center.y};
    points[2] = (Point){x, y};
    return x > self->left - 6 && !bands_is_taken(self, diagram_box(points[1], points[2], 4)) ? 3
                                                                                             : 0;
}

/* Finds a place for the label on the lane from `a` to `b`, as near to its middle as possible. */
static Rect find_label(const Bands *self, Point a, Point b, float width)
{
    float reach = (fabsf(b.x - a.x) - width) / 2 - 14;
    for (int step = 0; (float)step * 8 <= reach; step++) {
        Rect rect = {(a.x + b.x - width) / 2 + (float)(step % 2 ? -step : step) * 8,
                     a.y - LABEL_HEIGHT / 2, width, LABEL_HEIGHT};
        if (!bands_is_taken(self, rect)) return rect;
    }
    return (Rect){0};
}

/* Returns the path along the lane at `y`, with no points if something other than a replication link is in its way. */
static CausePath path_along(const Bands *self, const Member *from, const Member *to, float y,
                            float width)
{
    CausePath path = {0};
    Point entry[3];
    float side = to->rect.x > from->rect.x ? 1.0F : -1.0F;
    uint32_t leaving = find_exit(self, from, y, side, path.points),
             arriving = find_exit(self, to, y, -side, entry);
    if (leaving == 0 || arriving == 0) return path;
    Point a = path.points[leaving - 1], b = entry[arriving - 1];
    if (fabsf(b.x - a.x) < ARROW_STUB ||
        rect_meets_any(diagram_box(a, b, 4), self->taken.items + self->link_count,
                       self->taken.count - self->link_count))
        return path;
    for (path.count = leaving; arriving > 0;) path.points[path.count++] = entry[--arriving];
    path.label = find_label(self, a, b, width);
    path.cost = (path.label.w > 0 ? 0.0F : 1000.0F) + 30 * (float)path.count;
    /* A longer last segment keeps the arrowhead out of the corner. */
    path.cost -= 3 * fminf(point_distance(path.points[path.count - 2], path.points[path.count - 1]),
                           ARROW_STUB + 8);
    for (uint32_t i = 1; i < path.count; i++)
        path.cost += point_distance(path.points[i - 1], path.points[i]);
    return path;
}

/* Draws an arrow between two nodes of one side, and returns the place for a label of this width; empty without one. */
static Rect draw_between(Bands *self, const Member *from, const Member *to, ArrowStyle style,
                         float width)
{
    const Band *band = &self->bands[from->band];
    float top = band->rows[0].y + 6, bottom = rect_bottom(band->body) - LABEL_HEIGHT / 2;
    CausePath best = {0};
    if (from->band != to->band || !from->has_name || !to->has_name || self->is_grouped)
        return (Rect){0};
    for (int lane = 0; top + (float)lane * LANE_STEP < bottom; lane++) {
        CausePath path = path_along(self, from, to, top + (float)lane * LANE_STEP, width);
        if (path.count > 0 && (best.count == 0 || path.cost < best.cost - 1)) best = path;
    }
    if (best.label.w <= 0) return (Rect){0};
    diagram_arrow(self->diagram, 0, best.points, best.count, style);
    bands_cover_path(&self->taken, best.points, best.count, 3);
    array_push(NULL, &self->taken, best.label);
    return best.label;
}

/* Writes each pair of a node in `from` and one in `to`, and returns their number; 0 if there are too many. */
static uint32_t find_pairs(const Bands *self, const uint64_t *from, const uint64_t *to,
                           const Member *pairs[CAUSE_ARROWS][2])
{
    uint32_t count = 0;
    if (bitset_count(from, BITSET_WORDS_HOSTS) * bitset_count(to, BITSET_WORDS_HOSTS) >
        CAUSE_ARROWS)
        return 0;
    for (uint32_t a = bitset_next(from, HOSTS_MAX, 0); a < HOSTS_MAX;
         a = bitset_next(from, HOSTS_MAX, a + 1)) {
        for (uint32_t b = bitset_next(to, HOSTS_MAX, 0); b < HOSTS_MAX;
             b = bitset_next(to, HOSTS_MAX, b + 1)) {
            pairs[count][0] = bands_member(self, a);
            pairs[count][1] = bands_member(self, b);
            count += pairs[count][0] && pairs[count][1];
        }
    }
    return count;
}

static void draw_link_symbol(Diagram *diagram, const NetRuleState *rule, Point at)
{
    diagram_object(diagram, OBJECT_SHAPE, HOST_NONE, "link fault");
    if (link_is_degraded(rule)) symbol_waiting(diagram, at, 12);
    else symbol_badge(diagram, BADGE_LINK, at, 12);
}

/* A faulty link between two zones joins their rows at the right. */
static void draw_link_fault(Bands *self, uint32_t index)
{
    const LinkFault *fault = &self->faults.items[index];
    const Member *from = bands_whole_zone(self, fault->ends[0]),
                 *to = bands_whole_zone(self, fault->ends[1]), *pairs[CAUSE_ARROWS][2];
    ArrowStyle style = {self->diagram->colors.danger_text, .width = 2.5F, .is_dashed = true,
                        .has_no_head = !fault->rule->oneway};
    if (self->has_zone_rows && !self->is_narrow && from && to && from != to) {
        float shift = 8 * (float)index, x = self->right + 28 + shift;
        float a = rect_center(self->bands->rows[from->zone]).y + shift,
              b = rect_center(self->bands->rows[to->zone]).y + shift;
        diagram_arrow(self->diagram, 0,
                      (Point[]){{self->right + 2, a}, {x, a}, {x, b}, {self->right + 2, b}}, 4,
                      style);
        draw_link_symbol(self->diagram, fault->rule, (Point){x, (a + b) / 2});
        return;
    }
    for (uint32_t i = find_pairs(self, fault->ends[0], fault->ends[1], pairs); i-- > 0;) {
        Rect place = draw_between(self, pairs[i][0], pairs[i][1], style, LABEL_HEIGHT);
        if (place.w > 0) draw_link_symbol(self->diagram, fault->rule, rect_center(place));
    }
}

void bands_draw_arrows(Bands *self)
{
    Diagram *diagram = self->diagram;
    const Member *pairs[CAUSE_ARROWS][2];
    for (uint32_t i = 0; i < self->faults.count && i < CAUSE_ARROWS; i++) draw_link_fault(self, i);
    if (!self->input->caption) return;
    const CauseLook *look = &cause_looks[self->input->caption->cause.form];
    PillLook pill = {
        .kind = look->kind, .text = look->message, .size = BAND_TEXT, .height = LABEL_HEIGHT};
    ArrowStyle style = {.color =
                            look->kind == PILL_ERROR ? diagram->colors.danger_text : COLOR_NONE,
                        .is_dashed = look->kind == PILL_ASK};
    for (uint32_t i = find_pairs(self, party_hosts(self, look->sender)->words,
                                 opposite_hosts(self, look->sender)->words, pairs);
         i-- > 0 && bands_reserve_words(self, look->message);) {
        Rect place =
            draw_between(self, pairs[i][0], pairs[i][1], style, diagram_pill_width(diagram, pill));
        if (place.w > 0)
            description_add(
                &diagram->description,
                (Statement){TOPIC_EVENTS, pairs[i][0]->look.name,
                            bands_text("has an arrow labelled \"%s\" to", pill.text).chars,
                            .object = pairs[i][1]->look.name});
        if (place.w > 0) diagram_pill(diagram, pill, (Point){place.x, rect_center(place).y});
    }
}
