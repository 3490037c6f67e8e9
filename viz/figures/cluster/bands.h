/* bands.h -- the layout of the cluster figure for any number of nodes (docs/internals/figures.md).
 *
 * Columns are shards or groups of shards, and *bands* are the sides of a partition. Each cluster has its own bands.
 *
 *   band_members.c  the nodes and shards, and which of them are affected
 *   band_sides.c    the sides, their bands and their clients
 *   band_voters.c   the voters of a side, and how many of them each reaches
 *   band_frame.c    the heights of the bands; their headers, zones and partitions
 *   band_columns.c  the layout with a column for each shard
 *   band_groups.c   the layout with a column for each group
 *   band_blocks.c   a block of nodes: names, marks or a count
 *   band_bars.c     the slot bars
 *   band_nodes.c    the nodes, funnels and links of columns
 *   band_notes.c    the notes beside nodes
 *   band_handover.c the steps and the arrow of a manual failover
 *   band_faults.c   faults that make no side: the list below the bands
 *   band_links.c    the arrows of faulty links
 *   band_key.c      what the shapes and badges mean
 *   bands.c         the choice of the layout, and the zoom */
#ifndef CLUSTER_BANDS_H
#define CLUSTER_BANDS_H

#include "viz/figures/cluster/vantage.h"
#include "viz/ui/rect.h"

#define BANDS_MAX        3U
#define BAND_ROWS_MAX    6U
#define BAND_COLUMNS_MAX 64U
#define BAND_NODE_LEAST  40.0F /* with a name */
#define BAND_MARK_PITCH  10.0F /* at which a mark keeps 6 px on the smallest dashboard */
#define BAND_KEY_HEIGHT  28.0F
#define BAND_FEW         8U  /* the same note or badge on more nodes is clutter */
#define BAND_NAMED_MAX   24U /* nodes of a block */
#define BAND_STEPS       4U  /* of a handover */
#define INDEX_NONE       0xFFFF

typedef struct Member {
    NodeLook look;
    uint16_t shard, side, zone, band; /* indices */
    uint32_t order;
    const Fault *fault; /* its exit, or else its last active fault; NULL */
    HostId predecessor; /* it has replaced that node, which still matters; HOST_NONE */
    HostId voted_for;
    const NetRuleState *slow_link; /* a degraded one that singles it out; NULL */
    const EmptyRestart *emptied;   /* of itself, or of the primary whose last copy it had; NULL */
    uint64_t at_risk;              /* acknowledged writes of which it has the last copy */
    uint32_t reached;              /* voters, if it lacks a quorum */
    uint16_t flag;                 /* FLAG_FAIL, FLAG_PFAIL or 0 */
    uint64_t lost;                 /* acknowledged writes */
    bool is_affected, is_replaced, is_demoted, is_restarted;
    bool is_refusing;    /* perhaps beside another badge */
    bool lacks_quorum;   /* a voter whose side has one, because of partial cuts */
    bool is_singled_out; /* by a fault of its links */
    bool is_removed;     /* down, and no member of the cluster any more */
    bool shows_flag;
    bool skipped_election; /* it replaced its predecessor by TAKEOVER */
    bool shares_writes;    /* another node may have those of `at_risk` too */
    bool is_rolled;        /* a rolling operation has restarted it */
    bool is_silent;        /* down or frozen, and not by plan */
    float least_width;     /* with its name; 0: not measured yet */
    bool is_rival;         /* is_replaced only as it does not serve yet: it has the higher epoch */
} Member;

/* From worst to best. */
typedef enum ShardPhase {
    SHARD_STRANDED,   /* the first side has no running node of it */
    SHARD_LEADERLESS, /* it has only replicas */
    SHARD_IMPAIRED,
    SHARD_RESTARTED, /* all its nodes, by a rolling operation */
    SHARD_FAILED_OVER,
    SHARD_CHANGING, /* its primary is affected in another way */
    SHARD_WEAKENED, /* a replica has a fault */
    SHARD_STEADY,
    SHARD_SPARE /* without slots */
} ShardPhase;

typedef struct BandShard {
    Member *members; /* its primary is first */
    uint32_t count, slots;
    uint16_t first_slot, last_slot; /* of its largest range */
    uint16_t column;                /* INDEX_NONE: outside the zoom */
    ShardPhase phase;
    ServiceState state; /* the worst on the first bar that has a client */
    /* that client waits for this former owner, or is refused by it; HOST_NONE */
    HostId stale_entry;
} BandShard;

typedef struct BandSide {
    uint16_t island;
    HostId first, observer; /* the latter runs; HOST_NONE */
    uint32_t nodes, down, removed, rolled, owners, replaced, clients;
    uint32_t without_quorum; /* of its owners */
    uint32_t in_zone[BAND_ROWS_MAX];
} BandSide;

typedef struct Band {
    uint32_t first_side, side_count; /* none: it has the clients that reach no node */
    Vantages vantages;
    float body_need, weight; /* the least height of its nodes, and its share of the rest */
    Rect rect, header, second_line, other_bars, strip, line, axis, bar, body;
    Rect rows[BAND_ROWS_MAX];      /* an unused one has no height */
    Rect ranges[BAND_COLUMNS_MAX]; /* where the funnel of each column begins */
    ServiceState states[BAND_COLUMNS_MAX];
} Band;

typedef struct BandColumn {
    const BandShard *shard; /* its first one */
    uint32_t shards, nodes, slots;
    uint32_t phases; /* a bit each */
    float x, width;  /* its middle */
} BandColumn;

/* A node in a column, or the gap that it leaves in the first band. */
typedef struct NodePlace {
    Member *member;
    uint16_t column, band, row;
    bool is_gap, is_named;
    Rect rect;
} NodePlace;

typedef enum Detail { DETAIL_FULL, DETAIL_NAMED, DETAIL_MIXED, DETAIL_GROUPED } Detail;
typedef enum RowKind { ROWS_ZONES, ROWS_ROLES, ROWS_STACKED, ROWS_SINGLE } RowKind;
/* How much the parts around the nodes give way. */
typedef enum Crowding { CROWDING_NONE, CROWDING_SOME, CROWDING_MOST } Crowding;

typedef struct FaultEntry {
    const NetRuleState *rule; /* NULL: a condition of the hosts in `ends[0]` */
    uint64_t ends[2][BITSET_WORDS_HOSTS];
    Badge badge; /* BADGE_NONE without a rule: no fault, but a version or a watched key */
    FigureText names[2], text;
    Rect rect; /* within the list; without width if there is no room */
} FaultEntry;

typedef struct Handover {
    const Member *from, *to; /* NULL: there is none */
    uint32_t done;           /* steps */
} Handover;

typedef struct Bands {
    Diagram *diagram;
    const FigureInput *input;
    const Model *model;
    Rect frame;
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* the nodes and clients to draw */
    FigureText name;                    /* of one of several clusters */
    bool is_overview, is_narrow, has_bar, is_shown_cluster;

    ARRAY_OF(Member) members;   /* by shard */
    ARRAY_OF(BandShard) shards; /* by slot */
    ARRAY_OF(BandSide) sides;
    ARRAY_OF(FaultEntry) faults;
    uint16_t member_of[HOSTS_MAX], side_of[HOSTS_MAX], shard_at[SLOT_COUNT];
    HostId holder[SLOT_COUNT];
    const char *zones[BAND_ROWS_MAX];
    uint32_t zone_count, range_count, owning_shards;
    Band bands[BANDS_MAX];
    uint32_t band_count;
    HostId crossing;         /* a client that reaches the first two sides; HOST_NONE */
    const char *main_client; /* the one whose states the shards have; NULL */
    Handover handover;
    const Member *target;     /* of the migration above the bar, while it is a primary; NULL */
    uint32_t affected;        /* nodes */
    uint32_t affected_shards; /* by their primaries */
    bool has_no_majority;     /* in a partition */
    bool has_two_majorities;  /* each by its own table, after a TAKEOVER */
    bool is_inverted; /* the first side was the minority until then, so its band stays below */
    bool shows_versions;

    Detail detail;
    RowKind rows;
    Crowding crowding;
    bool is_zoomed;
    BandColumn columns[BAND_COLUMNS_MAX];
    uint32_t column_count;
    ARRAY_OF(NodePlace) places; /* by column, band and row */
    ARRAY_OF(Rect) taken;       /* notes keep away from these */
    float left, right;          /* of the columns */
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

static inline bool bands_has_lost_keys(const Bands *self, const Member *member)
{
    return member->emptied && (member->emptied->host == member->look.host ||
                               member->emptied->end_seq <= self->model->state.seq);
}

/* Its primary is not affected, unlike that of another shard. */
static inline bool bands_is_bystander(const Bands *self, const BandShard *shard)
{
    return self->affected_shards > 0 && !self->has_no_majority && shard->phase >= SHARD_WEAKENED &&
           shard->slots > 0;
}

/* If its slots are not served in this band: is that more than a consequence of another shard's failure? */
static inline bool bands_is_cause(const Bands *self, const Band *band, const BandShard *shard)
{
    return band != self->bands || shard->phase <= SHARD_IMPAIRED ||
           shard->stale_entry != HOST_NONE || self->affected_shards == 0;
}

/* A working primary on the majority side of a partition is not replaced, so it keeps its unreplicated writes. */
static inline bool bands_keeps_writes(const Bands *self, const Member *member)
{
    return self->sides.count > 1 && !self->has_no_majority && member->side == 0 &&
           member->look.role == NODE_OWNS_SLOTS && !member->is_replaced && !member->is_silent &&
           !member->lacks_quorum && !member->flag;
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

/* `frame` includes the backgrounds. An overview has no clients and no notes. */
void bands_draw(Diagram *diagram, const FigureInput *input, Rect frame, bool is_overview);
bool bands_is_taken(const Bands *self, Rect rect);
uint16_t bands_zoom_of(const Bands *self, const BandShard *shard); /* for DiagramObject.zoom */
FigureText bands_text(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The first of the texts that is not empty and fits; else "". */
const char *bands_fitting(const Bands *self, TextStyle style, float width, const FigureText *texts,
                          size_t count);

/* --- band_members.c --- */

void bands_find_members(Bands *self);
void bands_find_affected(Bands *self); /* once the sides and the faults of links are known */
float bands_node_width(const Bands *self, Member *member, float size);
/* What the nodes without slots have in common: "new nodes", "removed", "standalone" or "no slots". */
const char *bands_spare_word(const Bands *self);

/* --- band_sides.c --- */

void bands_find_sides(Bands *self);
/* "Zones b and c", "15 nodes". */
FigureText bands_side_name(const Bands *self, const BandSide *side);

/* --- band_voters.c --- */

bool bands_is_voter(const Bands *self, const Member *member); /* and runs */
VoterCount bands_voters(const Bands *self, const BandSide *side);
void bands_find_reach(Bands *self); /* once the faults of links are known */
/* "reaches 2 of 5 voters" if it lacks a quorum; else "". */
FigureText bands_reach_text(const Bands *self, const Member *member);
float bands_draw_voters(const Bands *self, const BandSide *side, Rect room); /* returns the width */

/* --- band_frame.c --- */

/* The bar is in the order of the columns, not of the slots. */
bool bands_is_gathered(const Bands *self);
void bands_set_margins(Bands *self);
bool bands_place(Bands *self);       /* false: the bodies get less than they need */
void bands_draw_frames(Bands *self); /* hides the badges that a heading replaces */

/* --- band_columns.c --- */

/* For `columns`; false: they do not fit. */
bool bands_fit_columns(Bands *self, Detail least, Crowding most);

/* --- band_groups.c --- */

void bands_find_groups(Bands *self);
bool bands_fit_groups(Bands *self, Crowding most);
void bands_draw_groups(const Bands *self, const Band *band);

/* --- band_blocks.c --- */

void bands_draw_member(const Bands *self, const Member *member, Rect rect, bool is_named);
/* That it would like. */
float bands_block_height(const Bands *self, const Block *block, float width);
/* Without a `title`, the caption counts the nodes by role. */
void bands_draw_block(const Bands *self, const Block *block, Rect rect, const char *title);
void bands_draw_shared(const Bands *self, const Band *band); /* a block for each of its sides */

/* --- band_bars.c --- */

#define BAND_OTHER_BAR 48.0F /* a further bar with its clients */
#define BAND_LINE_NAME "slot order"

void bands_draw_bars(const Bands *self, Band *band);
Color bands_column_hue(const Bands *self, uint32_t column);

/* --- band_nodes.c --- */

void bands_draw_columns(Bands *self);

/* --- band_key.c --- */

/* "?" for PFAIL, "F" for FAIL. */
void bands_draw_flag(Diagram *diagram, uint16_t flag, Point center);

void bands_draw_key(const Bands *self); /* if the nodes and notes have left room for it */

/* --- band_notes.c --- */

/* Of a process that exists: "frozen"; "". */
FigureText bands_condition(const Bands *self, const Member *member);
/* "" unless versions are mixed, or an upgrade runs. */
FigureText bands_version(const Bands *self, const Member *member);
/* After an empty restart: "last copy: 6,667 keys"; "". */
FigureText bands_keys_text(const Bands *self, const Member *member);
void bands_draw_notes(Bands *self);

/* --- band_handover.c --- */

void bands_find_handover(Bands *self);
void bands_draw_handover(const Bands *self);
bool bands_is_in_handover(const Bands *self, const NodePlace *place); /* until it is complete */
void bands_draw_handover_arrow(Bands *self);

/* --- band_links.c --- */

#define BAND_ZONE_CUT 16.0F /* its height */

/* The lower of two neighbouring rows of zones, if the only faulty link is a cut between them; else 0. */
uint32_t bands_zone_below_cut(const Bands *self);
void bands_draw_faulty_link(const Bands *self, const NetRuleState *rule, Point from, Point to);
void bands_draw_faulty_links(Bands *self); /* between their nodes or zones */

/* --- band_faults.c --- */

/* A node of the zone that has exactly these nodes on the first side; NULL. */
const Member *bands_whole_zone(const Bands *self, const uint64_t *hosts);
void bands_find_link_faults(Bands *self);
void bands_list_faults(Bands *self); /* adds those of the nodes, and sets `list_height` */
void bands_draw_faults(Bands *self);

#endif
