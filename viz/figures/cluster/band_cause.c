/* band_cause.c -- shows what the caption of a walkthrough is about: it chooses the featured shards, and draws the
 * recorded cause of the caption as rings, notes and arrows; see bands.h. It derives no cause itself. */
#include "viz/figures/cluster/bands.h"

#include "sim/analysis/episodes/episodes.h"

#include <math.h>

#define FEATURED_FRAME 950.0F /* a narrower frame has no room for featured shards */
#define RINGS_MAX      12U
#define CAUSE_ARROWS   3U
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
    [RECORDED_MINORITY] = {.sender = PARTY_WHO, .message = "suspects"},
    [RECORDED_BUS_CLOSED] = {.blamed = PARTY_WHO},
    [RECORDED_REPLICA_CLOSED] = {.blamed = PARTY_WHO},
    [RECORDED_VOTERS_STOPPED] = {PARTY_WHO, PARTY_WHO, .note = "cannot vote"},
    [RECORDED_LEFT_BEHIND] = {.blamed = PARTY_WHO},
    [RECORDED_NO_REPLICA] = {PARTY_WHO, PARTY_WHO, .note = "has no replica"},
    [RECORDED_REPLICA_AWAY] = {PARTY_OTHER, PARTY_OTHER, .note = "cannot replace "},
    [RECORDED_VOTE_REFUSED] = {PARTY_WHO, PARTY_OTHER, "no vote for ", PARTY_OTHER, PILL_ERROR,
                               "vote refused"},
    [RECORDED_ELECTION_LOST] = {.blamed = PARTY_WHO},
    [RECORDED_ELECTION_MISSED] = {.blamed = PARTY_WHO},
    [RECORDED_STALE_DATA] = {.blamed = PARTY_WHO},
    [RECORDED_NEVER_SYNCED] = {.blamed = PARTY_WHO},
    [RECORDED_NO_FAILOVER] = {.blamed = PARTY_WHO},
    [RECORDED_SPLIT_BRAIN] = {PARTY_WHO, PARTY_WHO, .note = "still accepts writes"},
    [RECORDED_UNREPLICATED] = {.blamed = PARTY_WHO},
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

/* --- nodes and shards --- */

void bands_read_caption(Bands *self)
{
    const Caption *caption = self->input->caption;
    if (!caption) return;
    const HostBits *blamed = party_hosts(self, cause_looks[caption->cause.form].blamed);
    bool are_few = hosts_count(blamed) <= RINGS_MAX;
    for (uint32_t i = 0; i < self->members.count; i++) {
        Member *member = &self->members.items[i];
        member->is_named = hosts_has(&caption->named, member->look.host);
        member->is_cause = are_few && hosts_has(blamed, member->look.host);
    }
}

/* Whether a fault affects many shards on this side of a partition, so that this shard is only an example. */
static bool is_example(const Bands *self, const BandShard *shard)
{
    uint32_t alike = 0;
    if (self->sides.count < 2 || shard->phase >= SHARD_WEAKENED) return false;
    for (const BandShard *other = self->shards.items;
         other < self->shards.items + self->shards.count; other++)
        alike += other->phase < SHARD_WEAKENED && other->members->side == shard->members->side;
    return alike > BAND_FEW;
}

/* Features the shards of these hosts as well. If that would be too many, it changes nothing and returns false. */
static bool feature(Bands *self, const HostBits *hosts)
{
    BandShard *added[BAND_FEATURED];
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->members.count; i++) {
        BandShard *shard = &self->shards.items[self->members.items[i].shard];
        if (!hosts_has(hosts, self->members.items[i].look.host) || shard->is_featured ||
            (count > 0 && added[count - 1] == shard))
            continue;
        if (self->featured + count == BAND_FEATURED || shard->count > BAND_ROWS_MAX ||
            is_example(self, shard))
            return false;
        added[count++] = shard;
    }
    self->featured += count;
    while (count > 0) added[--count]->is_featured = true;
    return true;
}

/* If the first line names no node, it is about all that a fault or change affects. If it is about many shards, none is
 * featured, since the cause then names only an example. */
void bands_find_featured(Bands *self)
{
    const Caption *caption = self->input->caption;
    HostBits affected = {{0}};
    if (!caption || self->frame.w < FEATURED_FRAME || !feature(self, &caption->named)) return;
    for (uint32_t i = 0; i < self->members.count && self->featured == 0; i++)
        if (self->members.items[i].is_affected)
            bitset_add(affected.words, self->members.items[i].look.host);
    if (!feature(self, &affected)) return;
    feature(self, &caption->cause.data.who);
    feature(self, &caption->cause.data.other);
    for (uint32_t i = 0; i < self->members.count; i++) {
        BandShard *shard = &self->shards.items[self->members.items[i].shard];
        shard->has_notes |= shard->is_featured && bands_has_note(self, &self->members.items[i]);
    }
}

FigureText bands_cause_text(const Bands *self, const Member *member)
{
    if (!self->input->caption) return (FigureText){""};
    const RecordedCause *cause = &self->input->caption->cause;
    const CauseLook *look = &cause_looks[cause->form];
    uint32_t voters = hosts_count(&cause->data.other);
    if (cause->form == RECORDED_VOTE_REFUSED && hosts_has(&cause->data.who, member->look.host)) {
        if (member->look.role == NODE_OWNS_SLOTS) return (FigureText){""}; /* it has won since */
        return bands_text("%s vote%s refused", count_text(voters).chars, plural_s(voters));
    }
    if (!hosts_has(party_hosts(self, look->noted), member->look.host)) return (FigureText){""};
    if (look->note[strlen(look->note) - 1] != ' ') return bands_text("%s", look->note);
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
static uint32_t find_exit(const Bands *self, const NodePlace *place, float y, float side,
                          Point points[3])
{
    Rect node = place->rect;
    Point center = rect_center(node);
    float down = y > center.y ? 1.0F : -1.0F, edge = center.y + down * (node.h / 2 + 5);
    float x = center.x + (down < 0                    ? 0.25F
                          : place->member->shows_flag ? -0.25F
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
static CausePath path_along(const Bands *self, const NodePlace *from, const NodePlace *to, float y,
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

static void draw_relation(Bands *self, const CauseLook *look, const NodePlace *from,
                          const NodePlace *to)
{
    Diagram *diagram = self->diagram;
    PillLook pill = {
        .kind = look->kind, .text = look->message, .size = TEXT_SIZE_DENSE, .height = LABEL_HEIGHT};
    const Band *band = &self->bands[from->band];
    float width = diagram_pill_width(diagram, pill), top = rect_bottom(band->body);
    CausePath best = {0};
    for (uint32_t row = BAND_ROWS_MAX; row-- > 0;)
        if (band->rows[row].h > 0) top = band->rows[row].y;
    top += self->detail == DETAIL_GROUPED ? LABEL_HEIGHT / 2 : 6;
    for (int lane = 0; top + (float)lane * LANE_STEP < rect_bottom(band->body) - LABEL_HEIGHT / 2;
         lane++) {
        CausePath path = path_along(self, from, to, top + (float)lane * LANE_STEP, width);
        if (path.count > 0 && (best.count == 0 || path.cost < best.cost - 1)) best = path;
    }
    if (best.count == 0) return;
    ArrowStyle style = {.color =
                            look->kind == PILL_ERROR ? diagram->colors.danger_text : COLOR_NONE,
                        .is_dashed = look->kind == PILL_ASK};
    diagram_arrow(diagram, 0, best.points, best.count, style);
    for (uint32_t i = 1; i < best.count; i++)
        array_push(NULL, &self->taken, diagram_box(best.points[i - 1], best.points[i], 3));
    if (best.label.w <= 0) return;
    diagram_pill(diagram, pill, (Point){best.label.x, rect_center(best.label).y});
    array_push(NULL, &self->taken, best.label);
}

/* No arrow crosses a partition, whose wall already shows the relation. */
void bands_draw_cause(Bands *self)
{
    if (!self->input->caption) return;
    const CauseLook *look = &cause_looks[self->input->caption->cause.form];
    const HostBits *senders = party_hosts(self, look->sender),
                   *receivers = opposite_hosts(self, look->sender);
    const NodePlace *first = self->places.items;
    if (hosts_count(senders) * hosts_count(receivers) > CAUSE_ARROWS) return;
    for (uint32_t i = 0; i < self->places.count; i++) {
        if (first[i].is_gap || !hosts_has(senders, first[i].member->look.host)) continue;
        for (const NodePlace *to = first; to < first + self->places.count; to++)
            if (!to->is_gap && to->band == first[i].band && to->column != first[i].column &&
                hosts_has(receivers, to->member->look.host))
                draw_relation(self, look, &first[i], to);
    }
}
