/* bands.h -- This layout of the cluster figure shows any number of nodes. It is used when that of cluster.h does not
 * fit, or with show = "service" (docs/internals/figures.md). The band_*.c files share these types.
 *
 * Columns are shards or groups of shards, and the horizontal *bands* are the sides of a partition. Each cluster has its
 * own bands. A node that is too small for its name is drawn as a *mark*. A *handover* is a manual failover. In
 * a walkthrough, the few shards that the caption is about are *featured*: they get room for large nodes and notes. */
#ifndef CLUSTER_BANDS_H
#define CLUSTER_BANDS_H

#include "viz/figures/cluster/remarks.h"
#include "viz/figures/cluster/vantage.h"
#include "viz/ui/rect.h"

#define BANDS_MAX        3U
#define BAND_ROWS_MAX    6U
#define BAND_COLUMNS_MAX 64U
#define BAND_NODE_LEAST  40.0F /* least size of a node that is drawn with its name */
#define BAND_MARK_PITCH  10.0F /* spacing of unnamed nodes 6 px wide in the smallest panel */
#define BAND_KEY_HEIGHT  28.0F
#define BAND_FEW         8U    /* at most this many nodes get the same note or badge */
#define BAND_NAMED_MAX   24U   /* a larger group of nodes is drawn without names */
#define BAND_FEATURED    3U    /* the most shards that are featured */
#define BAND_FOLDED      52.0F /* height of a partition side that is folded into one row */
#define BAND_STEPS       4U    /* steps of a manual failover */
#define INDEX_NONE       0xFFFF

typedef struct Member {
    NodeLook look;
    uint16_t shard, side, zone, band; /* indices into Bands.shards, .sides, .zones and .bands */
    uint32_t order;
    const Fault *fault; /* the exit of its process, or else its last active fault, or NULL */
    /* The primary that this node replaced in a failover, while that failover is still shown; else HOST_NONE. */
    HostId predecessor;
    HostId voted_for;
    HostId contender; /* another replica that was promoted in place of the same primary */
    /* A network rule that slows or degrades the links of this node in particular, or NULL. */
    const NetRuleState *slow_link;
    /* The restart without data of this node, or of its primary if this node had the last copy of the data; or NULL. */
    const EmptyRestart *emptied;
    uint64_t lost_keys; /* the keys whose last copy such a replica has lost during this beat */
    uint64_t at_risk;   /* acknowledged writes of which this node has the last copy */
    uint32_t reached;   /* how many voters the node reaches, if lacks_quorum */
    uint16_t flag;      /* FLAG_FAIL, FLAG_PFAIL or 0 */
    uint64_t lost;      /* acknowledged writes that the node has lost */
    bool is_affected, is_replaced, is_demoted, is_restarted;
    bool is_refusing;    /* the node refuses requests, even if its badge shows something else */
    bool lacks_quorum;   /* link cuts keep this voter from a quorum, although its side has one */
    bool is_singled_out; /* a link fault affects this node in particular */
    bool has_new_id;     /* it has restarted as a different node, and has no role yet */
    bool is_removed;     /* down, and no member of the cluster any more */
    bool shows_flag;
    bool is_named;         /* the first line of the caption is about this node */
    bool is_cause;         /* the caption's cause blames this node */
    bool skipped_election; /* the node became a primary by FAILOVER TAKEOVER */
    bool shares_writes;    /* another node may also hold the writes counted in `at_risk` */
    bool is_rolled;        /* a rolling restart or upgrade has restarted the node */
    bool is_silent;        /* the node is frozen, or down without a planned shutdown */
    float least_width;     /* width that the node's name needs; 0: not measured yet */
    /* The node claims slots with a higher epoch than their owner, but does not serve them yet; is_replaced is set. */
    bool is_rival;
} Member;

/* The condition of a shard, from worst to best. */
typedef enum ShardPhase {
    SHARD_STRANDED,   /* no node of the shard runs on the main side of the partition */
    SHARD_LEADERLESS, /* the shard has only replicas */
    SHARD_IMPAIRED,
    SHARD_RESTARTED, /* a rolling restart or upgrade has restarted all nodes of the shard */
    SHARD_FAILED_OVER,
    SHARD_CHANGING, /* the primary is involved in some other fault or change */
    SHARD_WEAKENED, /* a replica has a fault */
    SHARD_STEADY,
    SHARD_SPARE /* without slots */
} ShardPhase;

typedef struct BandShard {
    Member *members; /* the shard's nodes; the primary is first */
    uint32_t count, slots;
    uint16_t first_slot, last_slot; /* bounds of the shard's largest range */
    uint16_t column;                /* index in Bands.columns; INDEX_NONE if zoomed out of view */
    ShardPhase phase;
    ServiceState state; /* the worst result of the shown client's requests to this shard */
    /* A former owner to which the shown client still sends requests, which wait or are refused; else HOST_NONE. */
    HostId stale_entry;
    bool is_featured;
    bool has_notes; /* the shard is featured, and one of its nodes has a note */
} BandShard;

typedef struct BandSide {
    uint16_t island;
    HostId first, observer; /* `observer`: running node whose table is used, or HOST_NONE */
    uint32_t nodes, down, removed, rolled, owners, replaced, clients;
    uint32_t shards; /* shards whose slot owner is on this partition side, even if it is down */
    uint32_t without_quorum; /* slot owners on this partition side that reach no quorum */
    bool has_contest_loser;  /* a node still claims slots that belong to its contender */
    uint32_t in_zone[BAND_ROWS_MAX];
} BandSide;

typedef struct Band {
    uint32_t first_side, side_count; /* partition sides shown; 0 for clients that reach no node */
    Vantages vantages;
    bool is_folded;          /* the nodes stand beside the header, and there is no slot bar */
    float body_need, weight; /* least height for the nodes; relative share of the spare height */
    Rect rect, header, second_line, other_bars, strip, line, axis, bar, body;
    Rect rows[BAND_ROWS_MAX];      /* the area of each row of nodes; 0 px high if unused */
    Rect ranges[BAND_COLUMNS_MAX]; /* the part of the slot bar that belongs to each column */
    ServiceState states[BAND_COLUMNS_MAX];
} Band;

typedef struct BandColumn {
    const BandShard *shard; /* the first shard of the column */
    uint32_t shards, nodes, slots;
    uint32_t phases; /* a bit for each ShardPhase among its shards */
    float x, width;  /* x is the middle of the column */
} BandColumn;

/* The place of a node in its shard's column, or the gap that it leaves there when it is on another partition side. */
typedef struct NodePlace {
    Member *member;
    uint16_t column, band, row;
    bool is_gap, is_named;
    Rect rect;
    Rect room; /* among grouped shards, the area for the node and its note; else empty */
} NodePlace;

typedef enum Detail { DETAIL_FULL, DETAIL_NAMED, DETAIL_MIXED, DETAIL_GROUPED } Detail;
typedef enum RowKind { ROWS_ZONES, ROWS_ROLES, ROWS_STACKED, ROWS_SINGLE } RowKind;
/* How much the headers and slot bars shrink to leave room for the nodes. */
typedef enum Crowding { CROWDING_NONE, CROWDING_SOME, CROWDING_MOST } Crowding;

typedef struct FaultEntry {
    const NetRuleState *rule; /* the faulty link's rule; NULL for an entry about hosts */
    uint64_t ends[2][BITSET_WORDS_HOSTS];
    Badge badge; /* the status symbol; none for a link, a server version or a key */
    FigureText names[2], text;
    Rect rect; /* place within the list of faults; 0 px wide if there is no room */
} FaultEntry;

typedef struct Handover {
    const Member *from, *to; /* old and new primary; NULL if no manual failover is shown */
    uint32_t done;           /* number of completed steps of the manual failover */
} Handover;

typedef struct Bands {
    Diagram *diagram;
    const FigureInput *input;
    const Model *model;
    Rect frame;
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* the nodes and clients to draw */
    FigureText name;                    /* name of the cluster, if there are several */
    bool is_overview, is_narrow, has_bar, is_shown_cluster;

    ARRAY_OF(Member) members;   /* sorted by shard */
    ARRAY_OF(BandShard) shards; /* sorted by slot */
    ARRAY_OF(BandSide) sides;
    ARRAY_OF(FaultEntry) faults;
    uint16_t member_of[HOSTS_MAX], side_of[HOSTS_MAX], shard_at[SLOT_COUNT];
    HostId holder[SLOT_COUNT];
    const char *zones[BAND_ROWS_MAX];
    uint32_t zone_count, range_count, owning_shards;
    Band bands[BANDS_MAX];
    uint32_t band_count;
    HostId crossing;         /* a client that reaches the first two partition sides, or HOST_NONE */
    const char *main_client; /* the client from whose view the shards' states are judged, or NULL */
    Handover handover;
    /* Target of the migration that is shown above the bar, while it is a primary; else NULL. */
    const Member *target;
    uint32_t affected;        /* number of nodes that a fault or change affects */
    uint32_t affected_shards; /* number of shards whose primary a fault or change affects */
    uint32_t featured;        /* number of featured shards */
    bool has_no_majority;     /* no side of the partition has a majority */
    bool has_two_majorities;  /* two sides each count a majority, after a TAKEOVER */
    /* Draw the main partition side below the second one: it was the minority, and drawn there, until a TAKEOVER. */
    bool is_inverted;
    bool shows_versions;

    Detail detail;
    RowKind rows;
    Crowding crowding;
    bool is_zoomed;
    BandColumn columns[BAND_COLUMNS_MAX];
    uint32_t column_count;
    ARRAY_OF(NodePlace) places; /* where each node is drawn; sorted by column, band and row */
    ARRAY_OF(Rect) taken;       /* occupied areas, which the texts beside nodes must avoid */
    uint32_t link_count;        /* how many of the first of those areas are replication links */
    float left, right;          /* outer edges of all columns */
    float list_height, strip_height;
    Rect steps, key;
} Bands;

typedef ARRAY_OF(Member *) Block;

static inline const HostState *bands_process(const Bands *self, const Member *member)
{
    return &self->model->state.hosts.items[member->look.host];
}

static inline Member *bands_member(const Bands *self, uint32_t host)
{
    return host < HOSTS_MAX && self->member_of[host] != INDEX_NONE
               ? &self->members.items[self->member_of[host]]
               : NULL;
}

static inline Reason bands_reason(const Bands *self, const Member *member, Decision decision)
{
    if (self->model->is_belief) return (Reason){0};
    return bands_process(self, member)->observed.reasons[decision];
}

static inline bool bands_has_lost_keys(const Member *member)
{
    return member->emptied && (member->emptied->host == member->look.host || member->lost_keys > 0);
}

/* Whether a fault or change affects the primary of some other shard, but not that of this one. */
static inline bool bands_is_bystander(const Bands *self, const BandShard *shard)
{
    return self->affected_shards > 0 && !self->has_no_majority && shard->phase >= SHARD_WEAKENED &&
           shard->slots > 0;
}

/* Whether a shard's slots are unserved because of its own failure, rather than because another shard has failed. */
static inline bool bands_is_cause(const Bands *self, const Band *band, const BandShard *shard)
{
    return band != self->bands || shard->phase <= SHARD_IMPAIRED ||
           shard->stale_entry != HOST_NONE || self->affected_shards == 0;
}

/* Whether the node is a working primary on a partition's majority side, so that its unreplicated writes are safe. */
static inline bool bands_keeps_writes(const Bands *self, const Member *member)
{
    return self->sides.count > 1 && !self->has_no_majority && member->side == 0 &&
           member->look.role == NODE_OWNS_SLOTS && !member->is_replaced && !member->is_silent &&
           !member->lacks_quorum && !member->flag;
}

/* Whether the node's slots belong to its contender, which has replaced their common primary and not this node. */
static inline bool bands_has_lost_contest(const Bands *self, const Member *member)
{
    return member->contender == self->shards.items[member->shard].members->look.host;
}

static inline bool band_has_client(const Band *band)
{
    return band->vantages.count > 0 && band->vantages.items[0].client_count > 0;
}

static inline uint32_t fault_end_size(const FaultEntry *entry, uint32_t end)
{
    return bitset_count(entry->ends[end], BITSET_WORDS_HOSTS);
}

static inline const char *plural_s(uint64_t count)
{
    return count == 1 ? "" : "s";
}

/* --- bands.c --- */

/* Draws the layout for many nodes, with backgrounds, into `frame`. An overview omits clients and texts beside nodes. */
void bands_draw(Diagram *diagram, const FigureInput *input, Rect frame, bool is_overview);
bool bands_is_taken(const Bands *self, Rect rect);
uint16_t bands_zoom_of(const Bands *self, const BandShard *shard); /* its DiagramObject.zoom */
FigureText bands_text(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Returns the first of the texts that is not empty and fits into `width`, or else "". */
const char *bands_fitting(const Diagram *diagram, TextStyle style, float width,
                          const FigureText *texts, size_t count);

/* --- band_members.c --- */

void bands_find_members(Bands *self);
/* Finds the nodes and shards that a fault or change affects. The partition sides and link faults must be known. */
void bands_find_affected(Bands *self);
float bands_node_width(const Bands *self, Member *member, float size);
/* Returns the heading for the nodes without slots: "new nodes", "removed", "standalone" or "no slots". */
const char *bands_spare_word(const Bands *self);

/* --- band_cause.c --- */

/* Finds the nodes that the caption names or blames. Call before bands_find_affected. */
void bands_read_caption(Bands *self);
void bands_find_featured(Bands *self);
/* Returns the node's part in the caption's cause, such as "cannot vote", or else "". */
FigureText bands_cause_text(const Bands *self, const Member *member);
/* Draws the arrows of the caption's cause, where the nodes and their notes have left room. */
void bands_draw_cause(Bands *self);

/* --- band_sides.c --- */

void bands_find_sides(Bands *self);
/* Returns a name for a side of a partition, such as "Zones b and c" or "15 nodes". */
FigureText bands_side_name(const Bands *self, const BandSide *side);

/* --- band_voters.c --- */

/* Whether the node is a responsive primary with slots that no failover has replaced. */
bool bands_is_voter(const Bands *self, const Member *member);
VoterCount bands_voters(const Bands *self, const BandSide *side);
/* Counts the voters that each voter reaches. Call after bands_find_link_faults. */
void bands_find_reach(Bands *self);
/* Returns a text such as "reaches 2 of 5 voters" if the node lacks a quorum, else "". */
FigureText bands_reach_text(const Bands *self, const Member *member);
/* Draws how many voters a partition side has, and whether they are a majority. Returns the width used. */
float bands_draw_voters(const Bands *self, const BandSide *side, Rect room);

/* --- band_frame.c --- */

/* Whether the slot bar is *gathered*: sorted by column, with each column's slots together, instead of by slot. */
bool bands_is_gathered(const Bands *self);
void bands_set_margins(Bands *self);
/* Gives each side of a partition its horizontal band. Returns false if the nodes get less height than they need. */
bool bands_place(Bands *self);
void bands_draw_frames(Bands *self); /* also hides node badges that a heading sums up */

/* --- band_columns.c --- */

/* Lays out a column for each shard, trying ever less detail down to `least`, and ever smaller headers up to `most`.
 * Returns false if the columns do not fit. */
bool bands_fit_columns(Bands *self, Detail least, Crowding most);

/* --- band_groups.c --- */

void bands_find_groups(Bands *self);
bool bands_fit_groups(Bands *self, Crowding most);
void bands_draw_groups(Bands *self, const Band *band);

/* --- band_blocks.c --- */

/* Whether the node has a warning ring because of writes that it may lose. */
bool bands_rings_writes(const Bands *self, const Member *member);
void bands_draw_member(const Bands *self, const Member *member, Rect rect, bool is_named);
/* Returns the preferred height of a set of nodes with its caption, at this width. */
float bands_block_height(const Bands *self, const Block *block, float width);
/* Draws a set of nodes with a caption. Without a `title`, the caption counts the nodes by role. */
void bands_draw_block(const Bands *self, const Block *block, Rect rect, const char *title);
/* Draws several sides of a partition next to each other in one horizontal band. */
void bands_draw_shared(const Bands *self, const Band *band);

/* --- band_bars.c --- */

#define BAND_OTHER_BAR 48.0F /* height of each extra slot bar for better-served clients */
#define BAND_LINE_NAME "slot order"

void bands_draw_bars(const Bands *self, Band *band);
Color bands_column_hue(const Bands *self, uint32_t column);

/* --- band_nodes.c --- */

void bands_draw_columns(Bands *self);

/* --- band_key.c --- */

/* Draws a small disc with "?" for PFAIL or "F" for FAIL. */
void bands_draw_flag(Diagram *diagram, uint16_t flag, Point center);

/* Draws the legend, if the nodes and notes have left room for it. */
void bands_draw_key(const Bands *self);

/* --- band_notes.c --- */

/* Returns what hinders a live process, such as "frozen". */
Remarks bands_conditions(const Bands *self, const Member *member);
/* Returns the node's version if versions are mixed or an upgrade is running, else "". */
FigureText bands_version(const Bands *self, const Member *member);
/* Returns a text such as "still has 6,667 keys" after a restart without data, else "". */
FigureText bands_keys_text(const Bands *self, const Member *member);
/* Returns a short text for a recorded reason of cluster_state:fail, such as "n2 is FAIL", or "" if there is none. */
FigureText bands_refusal_text(const Bands *self, Reason reason);
bool bands_has_note(const Bands *self, const Member *member);
void bands_draw_notes(Bands *self);

/* --- band_handover.c --- */

void bands_find_handover(Bands *self);
void bands_draw_handover(const Bands *self);
/* Whether the place holds one of the two nodes of an unfinished manual failover. */
bool bands_is_in_handover(const Bands *self, const NodePlace *place);
void bands_draw_handover_arrow(Bands *self);

/* --- band_links.c --- */

#define BAND_ZONE_CUT 16.0F /* height of the wall that shows a cut between two zones */

/* If the only link fault is a cut between two adjacent zones, returns the row of the lower zone; else 0. */
uint32_t bands_zone_below_cut(const Bands *self);
void bands_draw_faulty_link(const Bands *self, const NetRuleState *rule, Point from, Point to);
void bands_draw_faulty_links(Bands *self);

/* --- band_faults.c --- */

/* If `hosts` are exactly the nodes of one zone on the main partition side, returns one of them; else NULL. */
const Member *bands_whole_zone(const Bands *self, const uint64_t *hosts);
void bands_find_link_faults(Bands *self);
/* Adds node conditions such as "frozen" to the list of faults below the nodes, lays it out and sets `list_height`. */
void bands_list_faults(Bands *self);
void bands_draw_faults(Bands *self);

#endif
