/* bands.h -- This layout of the cluster figure shows any number of nodes. It is the stage of the run screen, and is
 * used in a lesson when that of cluster.h does not fit. The band_*.c files share its types.
 *
 * Columns are shards or groups of shards, and the horizontal *bands* are the sides of a partition. Each cluster has its
 * own bands. A node that is too small for its name is drawn as a *mark*. All places follow from the *anchor*, the last
 * fault or change of membership, so that the picture holds still while the cluster reacts.
 *
 * On the stage, a migration changes none of this. It adds a *strip* along the slots that have yet to move, *ribbons*
 * from further ranges to their owners, and the arrow on which keys travel. */
#ifndef CLUSTER_BANDS_H
#define CLUSTER_BANDS_H

#include "viz/figures/cluster/remarks.h"
#include "viz/figures/cluster/vantage.h"
#include "viz/figures/input/migration_group.h"
#include "viz/ui/rect.h"

#define BANDS_MAX        3U
#define BAND_ROWS_MAX    6U
#define BAND_COLUMNS_MAX 32U
#define BAND_NODE_LEAST  36.0F /* least height of a node that is drawn with its name */
#define BAND_TEXT        18.0F /* the smallest text size */
#define BAND_LINE        28.0F /* height of a line of text */
#define BAND_FEW         4U    /* at most this many nodes get a note, or a name beside their mark */
#define LABELLED_BAR 22.0F /* least height of a slot bar, or of a mark above it, that has labels */
#define STAGE_SHARDS 16U   /* the stage groups no fewer shards, as long as they fit */
#define INDEX_NONE   0xFFFF

/* The columns of a cluster whose shards are grouped. */
typedef enum ShardGroup { GROUP_AFFECTED, GROUP_OTHERS, GROUP_SPARE, GROUP_COUNT } ShardGroup;

typedef struct Member {
    NodeLook look;
    uint16_t shard, side, zone, band; /* indices into Bands.shards, .sides, .zones and .bands */
    uint32_t order;
    const Fault *fault; /* the exit of its process, or else its last active fault, or NULL */
    /* The primary that this node replaced in a failover, while that failover is still shown; else HOST_NONE. */
    HostId predecessor;
    HostId contender; /* another replica that was promoted in place of the same primary */
    /* The restart without data of this node, or of its primary if this node had the last copy of the data; or NULL. */
    const EmptyRestart *emptied;
    uint64_t lost_keys; /* the keys whose last copy such a replica has lost during this beat */
    uint64_t at_risk;   /* acknowledged writes of which this node has the last copy */
    uint64_t lost;      /* acknowledged writes that the node has lost */
    SimTime lost_at;    /* when it lost the first of them */
    uint16_t flag;      /* FLAG_FAIL, FLAG_PFAIL or 0 */
    bool is_replaced, is_demoted, is_restarted;
    /* The node claims slots with a higher epoch than their owner, but does not serve them yet; is_replaced is set. */
    bool is_rival;
    bool lacks_quorum;   /* link cuts keep this voter from a quorum, although its side has one */
    bool is_singled_out; /* a link fault affects this node in particular */
    bool has_new_id;     /* it has restarted as a different node, and has no role yet */
    bool is_removed;     /* down, and no member of the cluster any more */
    bool is_named;       /* the caption, or the sentence of a lesson, is about this node */
    bool is_cause;       /* the caption's cause blames this node */
    bool shares_writes;  /* another node may also hold the writes counted in `at_risk` */
    bool is_rolled;      /* a rolling restart or upgrade has restarted the node */
    bool is_drained;     /* the migration has moved all slots of its shard, whose column it keeps */
    bool is_silent;      /* the node is frozen, or down without a planned shutdown */

    uint16_t home;               /* its shard at the anchor */
    bool was_replica, was_owner; /* its role at the anchor; a replaced primary had neither */
    uint16_t row;
    Rect rect; /* empty if a zoom hides the node */
    bool has_name, has_note;
} Member;

typedef struct BandShard {
    Member *members; /* the shard's nodes; the primary is first */
    uint32_t count, slots;
    uint16_t first_slot, last_slot; /* bounds of the shard's largest range */
    uint16_t column;                /* index in Bands.columns; INDEX_NONE if a zoom hides it */
    ShardGroup group;
    bool is_target; /* it gets slots in the migration that is shown */
} BandShard;

/* Consecutive slots, with the index in Bands.shards of their owner or, for a planned range, of their target. */
typedef struct ShardRange {
    uint16_t first, last, shard;
} ShardRange;

typedef ARRAY_OF(ShardRange) ShardRanges;

typedef struct BandSide {
    uint16_t island;
    HostId first, observer; /* `observer`: running node whose table is used, or HOST_NONE */
    uint32_t nodes, removed, rolled, owners, clients;
    uint32_t shards; /* shards whose owner at the anchor is on this side, even if it is down */
    uint32_t in_zone[BAND_ROWS_MAX];
} BandSide;

typedef struct Band {
    uint32_t first_side, side_count; /* partition sides shown; 0 for clients that reach no node */
    Vantages vantages;
    bool has_clients; /* stopped clients count too, so that the band keeps its height */
    Rect rect, header, bar, body;
    Rect marks; /* the row above the bar that shows failures; if it is empty, they cover the bar */
    Rect title; /* the part of the header that is still free for words */
    Rect rows[BAND_ROWS_MAX];      /* the area of each row of nodes; 0 px high if unused */
    Rect ranges[BAND_COLUMNS_MAX]; /* the part of the slot bar that belongs to each column */
} Band;

typedef struct BandColumn {
    const BandShard *shard; /* the first shard of the column; NULL for an empty group */
    uint32_t shards, nodes, slots;
    float x, width;
} BandColumn;

typedef struct LinkFault {
    const NetRuleState *rule;
    uint64_t ends[2][BITSET_WORDS_HOSTS];
} LinkFault;

typedef ARRAY_OF(Rect) BandRects;

typedef struct Bands {
    Diagram *diagram;
    const FigureInput *input;
    const Model *model;
    Rect frame, meter;                  /* `meter` stays free; it is empty in a lesson */
    uint64_t hosts[BITSET_WORDS_HOSTS]; /* the nodes and clients to draw */
    FigureText name;                    /* name of the cluster, if there are several */
    bool is_overview, is_narrow, has_bar, is_shown_cluster;
    bool is_stage;  /* the figure belongs to a run, and not to a lesson or another figure */
    uint32_t words; /* how many more words may be drawn */

    Moment anchor;
    ARRAY_OF(Member) members;   /* sorted by shard */
    ARRAY_OF(BandShard) shards; /* sorted by slot */
    ARRAY_OF(BandSide) sides;
    ARRAY_OF(LinkFault) faults; /* those that no wall shows */
    uint16_t member_of[HOSTS_MAX], side_of[HOSTS_MAX], shard_at[SLOT_COUNT];
    HostId holder[SLOT_COUNT];
    const char *zones[BAND_ROWS_MAX];
    ShardRanges ranges; /* of the drawn owners, in slot order */
    uint32_t zone_count, affected_shards;
    /* The first of `shards`, which stand below the bar: they have slots, or take part in the shown migration. */
    uint32_t owning_shards;
    bool has_fault; /* a fault was active at the anchor */
    Band bands[BANDS_MAX];
    uint32_t band_count;
    HostId crossing;      /* a client that reaches the first two partition sides, or HOST_NONE */
    bool has_no_majority; /* there is a partition, and its first side has no majority */

    MigrationGroup migration; /* empty unless it belongs to this cluster */
    bool has_order;       /* slots have moved on the stage, so the shards are in their ShardOrder */
    bool shows_migration; /* it is unfinished, or is the cluster's last event */
    uint64_t moved[BITSET_WORDS(SLOT_COUNT)];    /* by the migration that is shown */
    uint64_t received[BITSET_WORDS(SLOT_COUNT)]; /* by any migration so far */
    ShardRanges planned; /* what it has yet to move, in the order of its plan */

    bool is_grouped, is_zoomed, has_zone_rows;
    bool is_tight; /* headers and bars are lower, and clients have no arrows */
    BandColumn columns[BAND_COLUMNS_MAX];
    uint32_t column_count;
    float left, right;        /* outer edges of all columns */
    float label_height;       /* of the line above the nodes of a group; 0 without room */
    Rect footer;              /* the part of the last line that is still free */
    BandRects taken;          /* occupied areas, which the texts beside nodes must avoid */
    uint32_t link_count;      /* how many of the first of those areas are replication links */
    BandRects opaque_ribbons; /* a text without a plate would not be legible on these */
} Bands;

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

/* Returns the node that `member` replicates, or NULL. */
static inline Member *bands_primary(const Bands *self, const Member *member)
{
    return bands_member(
        self, figure_host_of(self->model, self->model->hosts.items[member->look.host].primary));
}

static inline uint16_t bands_column(const Bands *self, const Member *member)
{
    return self->shards.items[member->home].column;
}

static inline ReasonId bands_reason(const Bands *self, const Member *member, Decision decision)
{
    return self->model->is_belief
               ? REASON_NONE
               : (ReasonId)bands_process(self, member)->observed.reasons[decision].id;
}

static inline bool bands_is_owner(const Member *member)
{
    return member->look.role == NODE_OWNS_SLOTS && !member->is_replaced;
}

static inline bool bands_has_lost_keys(const Member *member)
{
    return member->emptied && (member->emptied->host == member->look.host || member->lost_keys > 0);
}

static inline uint32_t fault_end_size(const LinkFault *fault, uint32_t end)
{
    return bitset_count(fault->ends[end], BITSET_WORDS_HOSTS);
}

static inline const char *plural_s(uint64_t count)
{
    return count == 1 ? "" : "s";
}

/* --- bands.c --- */

/* Draws the layout, with backgrounds, into `frame`. An overview omits clients and texts beside nodes. */
void bands_draw(Diagram *diagram, const FigureInput *input, Rect frame, bool is_overview);
bool bands_is_taken(const Bands *self, Rect rect);
/* Adds a box around each segment of a path. */
void bands_cover_path(BandRects *rects, const Point *points, uint32_t count, float margin);
uint16_t bands_zoom_of(const Bands *self, const BandShard *shard); /* its DiagramObject.zoom */
FigureText bands_text(const char *format, ...) __attribute__((format(printf, 1, 2)));
FigureText bands_count(uint64_t count, const char *noun); /* "1 slot", "5,461 slots" */
/* Returns the first of the texts that is not empty and fits into `width`, or else "". */
const char *bands_fitting(const Diagram *diagram, TextStyle style, float width,
                          const FigureText *texts, size_t count);
/* Takes the words of `text` from the figure's budget. Returns false if it is empty, or too few are left. */
bool bands_reserve_words(Bands *self, const char *text);
/* Draws the first form that fits the room and the budget, as a label called `name`, and takes its width from the left
 * of *room. Returns false if none fits. */
bool bands_put(Bands *self, const char *name, Rect *room, TextStyle style, const Remark *remark);

/* --- band_members.c --- */

void bands_find_members(Bands *self); /* and their shards, and the migration */
/* Returns the heading for the nodes without slots: "new nodes", "removed", "standalone" or "no slots". */
const char *bands_spare_word(const Bands *self);

/* --- band_conditions.c --- */

/* Finds each node's flag, badge and data at risk. The partition sides and link faults must be known. */
void bands_find_conditions(Bands *self);

/* --- band_order.c --- */

/* The positions by which the shards are sorted; INDEX_NONE for none. No two are equal. */
typedef struct ShardOrder {
    uint16_t of_shard[HOSTS_MAX]; /* by the model's number of the shard */
    /* By host, for a target that may have no shard yet, and for a second owner in one shard. */
    uint16_t of_host[HOSTS_MAX];
    uint64_t used[BITSET_WORDS(SLOT_COUNT)];
} ShardOrder;

void bands_find_order(const Bands *bands, ShardOrder *order); /* `holder` must be known */

/* Returns the first position from `slot` on that is not used, and uses it. */
uint16_t shard_order_take(ShardOrder *order, uint32_t slot);

/* --- band_migration.c --- */

void bands_find_migration(Bands *self); /* and its colours; `hosts` and `has_bar` must be known */
void bands_find_plan(Bands *self);      /* the shards must be known */
/* Whether the migration runs, or has left slots open or unmoved. */
bool bands_migration_is_open(const Bands *self);
bool bands_are_slots_moving(const Bands *self);
/* Returns the slot that is being migrated, or else the last one of a running migration, or else SLOT_COUNT. */
uint32_t bands_current_slot(const Bands *self);

/* --- band_plan.c --- */

void bands_draw_plan(const Bands *self, const Band *band);
void bands_label_plan(Bands *self); /* after the names of the owners */

/* --- band_progress.c --- */

/* Returns "no progress for 5 s" if the trace has shown none for some time, else "". */
FigureText bands_stall_text(const Bands *self);
/* While an atomic migration copies, returns a text such as "1,200 of 7,318 keys copied"; else "". */
FigureText bands_copy_text(const Bands *self);
void bands_draw_progress(Bands *self); /* in place of the meter, or else in the footer */

/* --- band_key_arrows.c --- */

void bands_draw_key_arrows(Bands *self);

/* --- band_slot_counts.c --- */

void bands_draw_slot_counts(Bands *self);

/* --- band_ribbons.c --- */

void bands_draw_ribbons(Bands *self);

/* --- band_pile.c --- */

/* Returns the place right of a node for a pile of up to this many writes; it is 0 px wide without room. */
Rect bands_pile_rect(const Bands *self, const Member *member, uint64_t count);
void bands_draw_pile(const Bands *self, const Member *member, Rect pile, uint64_t count);

/* --- band_anchor.c --- */

void bands_find_anchor(Bands *self); /* and the role that each node had then */
void bands_find_groups(Bands *self); /* the partition sides and link faults must be known */

/* --- band_sides.c --- */

void bands_find_sides(Bands *self);
VoterCount bands_voters(const Bands *self, const BandSide *side);
/* Counts the voters that each voter reaches. Call after bands_find_link_faults. */
void bands_find_reach(Bands *self);

/* --- band_layout.c --- */

/* Places the bands, and the nodes of the shards that have a column. Returns false if they do not fit with names. */
bool bands_fit_columns(Bands *self);
void bands_fit_groups(Bands *self);
FigureText bands_zone_label(const Bands *self, uint32_t zone);

/* --- band_frame.c --- */

void bands_draw_frames(Bands *self);
void bands_draw_subtitles(Bands *self);

/* --- band_bars.c --- */

/* A piece of a slot bar: slots of one shard, or group of shards, for which a request gets the same result. */
typedef struct Segment {
    ServiceRange range; /* spans the segment's first slot to its last, including any gaps */
    uint32_t slots;
    /* The owner's column in the figure; column_count if no owner is drawn; INDEX_NONE if a zoom hides the owner. */
    uint16_t column;
    Rect rect;
} Segment;

typedef ARRAY_OF(Segment) Segments;

bool bands_is_gathered(const Bands *self); /* the slot bar is sorted by owner, and not by slot */
Rect bands_range_rect(const Bands *self, Rect bar, uint16_t first, uint16_t last);
/* Returns the colour of the slots of `owner`, which may be NULL, or with `is_ink` that of a text on them. */
Color bands_range_color(const Bands *self, const Member *owner, bool is_ink);
void bands_draw_bar(Bands *self, Band *band); /* with its clients and the labels of its states */

/* --- band_states.c --- */

void bands_label_states(Bands *self, const Band *band, const Segments *segments);

/* --- band_labels.c --- */

bool bands_has_owner_labels(const Bands *self);
void bands_label_ranges(Bands *self); /* with their slot numbers, or the names of their owners */

/* --- band_clients.c --- */

void bands_draw_clients(Bands *self, Band *band, const Segments *segments);

/* --- band_groups.c --- */

void bands_draw_groups(Bands *self); /* their backgrounds and labels */

/* --- band_nodes.c --- */

void bands_draw_links(Bands *self);
void bands_draw_nodes(Bands *self);
/* Draws the words of an entry at the right of the footer, and returns the place of its symbol; empty without room. */
Rect bands_add_key_entry(Bands *self, const char *text);
void bands_draw_key(Bands *self);

/* --- band_cause.c --- */

void bands_read_caption(Bands *self); /* finds the nodes that the caption names or blames */
/* Returns the node's part in the caption's cause, such as "cannot vote", or else "". */
FigureText bands_cause_text(const Bands *self, const Member *member);
/* Draws the arrows of the caption's cause and of faulty links, where the nodes and their notes have left room. */
void bands_draw_arrows(Bands *self);

/* --- band_notes.c --- */

void bands_draw_notes(Bands *self);

/* --- band_faults.c --- */

/* If `hosts` are exactly the nodes of one zone on the main partition side, returns one of them; else NULL. */
const Member *bands_whole_zone(const Bands *self, const uint64_t *hosts);
void bands_find_link_faults(Bands *self);
bool bands_put_in_footer(Bands *self, const char *name, Remark remark);
/* Writes a remark on these hosts, after their names, into the footer. */
void bands_put_on_hosts(Bands *self, const uint64_t *hosts, Remark remark);
void bands_draw_footer(Bands *self);

#endif
