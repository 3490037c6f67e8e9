/* stage.h -- the stage of the view, inside: how it is divided, and what its layers share.
 *
 *   map.c     zones, seats, form; where everybody stands, up to 12 nodes
 *   many.c    the same for 13 nodes and more
 *   migration_layout.c   where everybody stands while slots move
 *   rail.c    the steps of a slot that moves; tray.c its keys, beside the two nodes
 *   steps.c   an operation in steps: its rail, now and next, marks on nodes that restart
 *   legs.c    what a client asks that is sent on from the one to the other
 *   fields.c  many slots that move; client_map.c what clients know of slots that move, and beside.c the
 *             same on a low stage
 *   atomic.c  what is between the fields when slots go at once
 *   by_client.c  the stage by the slot map of a client
 *   plan.c    where everybody stands, for other files; client_row.c the clients
 *   look.c    what is shown of one node, as seen by truth or by a node
 *   path.c    the curve between two nodes
 *   link.c    mesh, replication, walls
 *   node.c    one node with its rings and badges
 *   small.c   capsules and tiles
 *   flight.c  messages under way; token.c draws one
 *   island.c  hulls, straits; hull.c the hull of an island without a band
 *   quorum.c  headings of islands and zones, voters, countdown
 *   opinion.c what an island believes of others
 *   note.c    words beside nodes, and where they fit (place.c)
 *   title.c   what is going on; title_slots.c while slots move
 *   client.c  machines of clients, below the nodes; route.c the lines from them
 *   program.c real clients, beside them
 *   speech.c  what nodes were asked, and how far their copies are
 *
 * All of it is pure: positions follow from hosts, zones and shards, never from time alone, so that
 * a node stays where it is while things happen to it. */
#ifndef PANELS_STAGE_STAGE_H
#define PANELS_STAGE_STAGE_H

#include "viz/panels/stage/migration_layout.h"
#include "viz/scene/many.h"
#include "viz/scene/moving_slot.h"
#include "viz/scene/procedure.h"
#include "viz/scene/real.h"
#include "viz/scene/scene.h"
#include "viz/scene/sent_on.h"
#include "viz/scene/shard.h"
#include "viz/ui/meter.h"
#include "viz/ui/ui.h"

typedef enum StageForm { FORM_RING, FORM_CAPSULES, FORM_TILES } StageForm;

#define RING_HOSTS_MAX     12u
#define CAPSULES_HOSTS_MAX 120u
#define ZONES_MAX          12u /* more zones are shown as one */
#define STRAIT_WIDTH       96.0f
#define STRAIT_NARROW      80.0f
#define DRIFT_MAX          40.0f
#define TITLE_HEIGHT       84.0f /* of the lines at the top left, the banner included */
#define LEGEND_HEIGHT      44.0f
#define CLIENT_ROW         44.0f /* height of the row of clients */
#define CLIENT_ROW_LOW     30.0f
#define CLIENT_PITCH       168.0f
#define CLIENT_PITCH_LEAST 124.0f
#define PROGRAM_PITCH      232.0f /* of real clients among themselves: there is more to tell of them */
#define CLIENT_GAP         12.0f
#define NODE_REACH         1.425f /* rings and halo of a node of the ring form, of its radius */

/* The room of an operation in steps. */
typedef struct StepsRoom {
    const ProcedureModel *procedure; /* NULL: none is shown */
    float taken;                     /* 0 .. 1: nodes glide out of the way */
    bool hides_clients;              /* among many nodes there is no room for them */
    Rect rail, boxes;                /* boxes: now, waits for, next; no height: there is no room */
} StepsRoom;

/* How the stage is divided. Depends on the hosts, their zones, the shards and the rect; `drift`
 * alone depends on the cut. */
typedef struct StageMap {
    StageForm form;
    uint32_t hosts;
    uint32_t clients; /* machines of clients, whose numbers follow those of the hosts */
    uint32_t nodes;   /* hosts less those clients that have numbers among them */
    uint64_t seatless[BITSET_WORDS_HOSTS]; /* these clients, a bit each */
    uint32_t programs;                     /* real clients, behind them in the same row */
    float client_pitch;
    bool has_zones; /* the scenario names zones */
    uint32_t zone_count;
    const char *zone_names[ZONES_MAX];
    uint16_t zone_of[HOSTS_MAX];
    Rect zones[ZONES_MAX]; /* bands, drift included */
    /* Seats: a shard has a column, its founder row 0 of it, the others the rows after. */
    uint32_t columns, rows;
    uint16_t column[HOSTS_MAX], row[HOSTS_MAX];
    bool seats_known; /* false: guessed, nobody has slots yet */
    bool is_low;
    bool short_heads; /* headings of islands are words alone: there is no room for meters */
    float head;       /* ring form with zones: so much of a band is kept for its heading */
    Rect field;       /* where nodes may stand */
    float radius;
    float pitch;          /* capsules: between columns; tiles: between tiles */
    uint32_t block_width; /* capsules: columns side by side, in so many blocks one below another */
    uint32_t blocks;
    float block_height;
    float row_pitch; /* capsules: between rows of a band */
    /* Islands that consist of whole neighbouring zones are drawn as bands with a strait between. */
    bool zones_are_islands;
    uint16_t zone_island[ZONES_MAX];
    float drift;           /* 0 together, 1 apart */
    MigrationLayout seats; /* while slots move */
    StepsRoom steps;
} StageMap;

static inline bool stage_is_seatless(const StageMap *map, uint32_t host)
{
    return host < map->hosts && bitset_has(map->seatless, host);
}

/* A client: those that were there before a node have no seat among the nodes, all others come after. */
static inline bool stage_is_in_row(const StageMap *map, uint32_t host)
{
    return host >= map->hosts || stage_is_seatless(map, host);
}

void stage_map(StageMap *map, const Model *model, const UiState *ui, Rect rect);
/* steps.c: takes the room of an operation in steps off the field. */
void stage_steps_divide(StageMap *map, const Model *model, const UiState *ui, Rect rect);
/* Fills places (map->hosts of them). For 13 and more hosts in many.c. */
void stage_map_places(StageMap *map, const Model *model, HostPlace *places);
/* Clients stand in a row below, each under its zone (client_row.c). */
void stage_place_clients(const StageMap *map, const Model *model, const UiState *ui,
                         HostPlace *places);
void stage_place_programs(const StageMap *map, const Model *model, const UiState *ui,
                          StagePlan *plan);
void stage_place_capsules(StageMap *map, HostPlace *places);
void stage_place_tiles(StageMap *map, HostPlace *places);

/* What is shown of one host: in truth, or as the observer believes. */
typedef struct HostLook {
    bool is_shown;   /* false: no process was ever there */
    bool is_unknown; /* the observer has never heard of it */
    bool is_down;    /* dead; in a belief: held for failing */
    bool is_frozen;
    bool is_primary, has_slots;
    bool says_fail;         /* its own cluster_state */
    uint16_t shard, flag;   /* FLAG_FAIL, FLAG_PFAIL or 0 */
    bool migrates, imports; /* has slots open towards or from another, as far as is shown */
    uint64_t epoch;
    float share;     /* of all slots */
    float freshness; /* 1 new .. 0 older than the node timeout */
    bool has_hue;
    bool restarts; /* by an operation in steps, which expects it to be down */
    Color fill, ink, line;
} HostLook;

typedef struct InMap {   /* of one host, in the slot map of a client */
    uint16_t slots, old; /* old: somebody else has them now */
} InMap;

#define STAGE_WORDS_MAX 12u
typedef struct StageWords { /* where words stand that others must not cover */
    uint32_t count;
    Rect rects[STAGE_WORDS_MAX];
} StageWords;

/* Of the running nodes of one island, as sets of nodes. Who is flagged is suspected or failed. */
typedef struct IslandOpinion {
    uint64_t all_failed[NODE_SET_WORDS], all_flagged[NODE_SET_WORDS];
    uint64_t any_failed[NODE_SET_WORDS], any_flagged[NODE_SET_WORDS];
    uint32_t observers;
} IslandOpinion;
#define ISLANDS_SUMMED 2u /* opinions of more islands are summed up again where they are told */

typedef struct Stage {
    Ui ui;
    DrawList *list;
    const Theme *theme;
    const Model *model;
    const UiState *state;
    const StagePlan *plan;
    const TextMetrics *metrics;
    Rect rect;
    StageMap map;
    ShardPalette palette;
    HostId observer;         /* a node, or a client; HOST_NONE: truth */
    InMap in_map[HOSTS_MAX]; /* of a client that is the observer */
    uint32_t old_slots;      /* all of them, and the last one */
    uint16_t last_old;
    Rect title;                          /* what the lines at the top left cover */
    uint16_t hull_links[RING_HOSTS_MAX]; /* soft hulls: which nodes are joined, a bit each */
    StageWords client_words;             /* on the lines of clients; errors, redirections */
    const OperationModel *many;          /* many slots move, and are shown together; else NULL */
    bool has_moving;                     /* one slot moves, and is shown: */
    MovingSlot moving;
    bool has_sent_on; /* and a client that asks for it is sent on */
    SentOn sent_on;
    bool has_flags_inside;           /* there is a cut: */
    uint16_t flag_inside[HOSTS_MAX]; /* the worst that its own island believes of each host */
    IslandOpinion opinions[ISLANDS_SUMMED];
    /* Of the messages under way, counted by stage_trails: */
    uint32_t rare_of_kind[MSG_COUNT];
    uint32_t rare_total, common, common_shown, waiting, flashes;
    bool is_crowded; /* so many rare ones that letters would hide each other */
} Stage;

/* The colour a node stands on: the stage, or its island. */
Color stage_ground(const Stage *stage, HostId host);
/* A faction's Greek letter; "+" from the seventh on. */
const char *stage_faction_letter(uint16_t faction);
HostLook stage_look(const Stage *stage, HostId host);
/* Where a source or a target stands when it has glided to its seat. */
HostPlace stage_seat(const Stage *stage, HostId host);
/* Name of a host; of a shard's owner; "n?" never happens: an unnamed host is its number. */
const char *stage_host_name(const Stage *stage, HostId host);
/* What has room in a small node: "8" of "n8"; of a name without a number the last three characters.
 */
const char *stage_short_name(const char *name);
/* "M", "I" or "MI": slots open at the node; NULL none. */
const char *stage_move_letters(const HostLook *look);
HostId stage_host_of(const Stage *stage, NodeId node);
bool stage_is_running(const Stage *stage, HostId host); /* neither dead nor frozen */
/* Does any running process but its own know the node of that host? A machine whose node was forgotten,
 * or left with its disk, is no part of the cluster. */
bool stage_is_known(const Stage *stage, HostId host);
/* by_client.c: is the observer a client? What it has in its map, how a node looks by that, and the
 * sentence that says whose view it is. */
bool stage_is_by_client(const Stage *stage);
void stage_read_client_map(Stage *stage);
HostLook stage_look_by_client(const Stage *stage, HostId host);
void stage_client_title(const Stage *stage, Text *head, Text *under);
/* Has the observer a process, which alone can believe something? */
bool stage_is_believer(const Stage *stage);
/* Runs its host that node now? A host without its disk is a new node. */
bool stage_is_present(const Stage *stage, NodeId node);
/* "0.7", "12.5", "7.461": seconds for reading; three decimals when paused or slow. */
void stage_seconds(const Stage *stage, SimSpan span, char out[24]);
/* "six", or "13". */
const char *stage_count_word(uint32_t count, char out[16]);
/* Islands on which somebody runs, and whether the picture shows a cut (a believer sees none). */
uint32_t stage_islands_count(const Model *model);
bool stage_is_cut(const Stage *stage);

/* ---- islands ---- */

Color stage_hull_color(const Stage *stage, uint16_t island);
/* Ring without zones: draws the hulls and keeps their geometry; and asks it. */
void stage_soft_hulls(Stage *stage);
bool stage_is_in_hull(const Stage *stage, uint16_t island, Point at);

/* Voting primaries as one host believes: in reach, not heard, lost. Returns how many. */
#define VOTERS_MAX 512u
uint32_t stage_voters(const Stage *stage, HostId host, Voter voters[VOTERS_MAX]);
/* The same as the candidate of the election under way believes: voted for it, asked, lost to it. */
uint32_t stage_votes(const Stage *stage, Voter voters[VOTERS_MAX]);
/* Reached first, then asked, not heard, lost: the line then reads as a limit. Returns the reached.
 */
uint32_t stage_sort_voters(Voter *voters, uint32_t count);
/* Heading, quorum and countdown of an island, from `at` (top left) on; at most `width` wide.
 * Returns what they cover. Draws nothing when `measure`. */
Rect stage_island_heading(const Stage *stage, uint16_t island, Point at, float width, bool measure);

/* Fills flag_inside and opinions. */
void stage_flags_inside(Stage *stage);
/* A line that says what an island believes of the nodes beyond the cut: "F! n4  P? n1". `at` is on
 * its baseline. Returns its width, 0 when there is nothing to say. */
float stage_island_opinion(const Stage *stage, uint16_t island, Point at, float width,
                           bool measure);

/* ---- paths ---- */

typedef struct StagePath {
    Point a, control, b; /* the whole curve, centre to centre */
    float from, to;      /* the part outside both nodes, 0..1 */
} StagePath;

StagePath stage_path(const Stage *stage, HostId a, HostId b, bool is_replication);
Point path_at(const StagePath *path, float t);
/* Draws the part between two values of t. */
void path_draw(const Stage *stage, const StagePath *path, float from, float to, Stroke stroke);
/* Where the path leaves a's island and enters b's: *out and *in. */
void path_walls(const Stage *stage, const StagePath *path, HostId a, HostId b, float *out,
                float *in);
void path_wall(const Stage *stage, const StagePath *path, float t);
/* A head at t that points towards the end of the path (direction 1) or its beginning (-1). */
void path_arrow(const Stage *stage, const StagePath *path, float t, float direction, Color color);

typedef enum LinkKind {
    LINK_ABSENT,
    LINK_MESH,       /* at least one of the two connections is up */
    LINK_SHAKING,    /* a handshake is under way */
    LINK_CUT,        /* they know each other, and no packet passes, at least one way */
    LINK_COPY,       /* replication, in order */
    LINK_COPY_CUT,   /* replication across a cut */
    LINK_COPY_BROKEN /* replication that does not work for another reason */
} LinkKind;

LinkKind stage_link_kind(const Stage *stage, HostId a, HostId b);

/* ---- layers, bottom to top; each draws itself completely ---- */

void stage_islands(Stage *stage);            /* bands, hulls, straits */
void stage_strait_words(const Stage *stage); /* how long it has been cut */
void stage_bands_words(const Stage *stage);  /* names of zones or islands, quorum, countdown */
void stage_links(const Stage *stage);        /* mesh, replication, walls */
void stage_tints(const Stage *stage);        /* islands that are not whole zones, many nodes */
void stage_count_rare(Stage *stage);         /* how many rare messages fly: tokens get smaller */
void stage_trails(Stage *stage);             /* behind the nodes; counts what is under way */
void stage_rail(const Stage *stage);         /* the steps of the slot that moves */
void stage_steps(const Stage *stage);        /* of an operation: the rail; now, waits for, next */
/* On a node of that radius: a tick where it was restarted, a ring where it restarts now. */
void stage_step_mark(const Stage *stage, HostId host, const HostPlace *place, bool has_badge);
void stage_tick(const Stage *stage, Point at, float radius);
void stage_trays(const Stage *stage); /* its keys beside source and target */
/* Where the trays stand: source, target; false when there are none. */
bool stage_tray_rects(const Stage *stage, Rect out[2]);
/* The slot on its way from its cell on the map to the source, over all panels. */
void stage_flying_slot(const Stage *stage, Rect cell);
void stage_legs(const Stage *stage);          /* legs.c: a client that is sent on, leg by leg */
HostId stage_legs_client(const Stage *stage); /* whose question has legs now; HOST_NONE */
void stage_fields(const Stage *stage); /* many slots that move: fields of cells, and their way */
/* What they cover, with the way of slots that go at once, and the words of other sources; returns how many. */
#define STAGE_FIELDS_MAX 7u
uint32_t stage_field_rects(const Stage *stage, Rect out[STAGE_FIELDS_MAX]);
/* Cards of clients while slots move, with their own slot maps; where they stand. */
#define STAGE_CARDS_MAX 2u
void stage_draw_client_cards(const Stage *stage);
bool stage_has_client_card(const Stage *stage, HostId client); /* in place of its box */
uint32_t stage_client_cards(const Stage *stage, Rect out[STAGE_CARDS_MAX]);
void stage_beside_clients(const Stage *stage); /* beside.c: the same in words, on a low stage */
/* Of the many slots that move, how many has the client heard of? */
uint32_t stage_known_moves(const Stage *stage, HostId client);
void stage_nodes(const Stage *stage);    /* form ring; those lifted out */
void stage_capsules(const Stage *stage); /* outlines and columns' names, below the nodes */
void stage_small_nodes(const Stage *stage);
void stage_client_lines(const Stage *stage);  /* to whom they talked in the last second */
void stage_clients(Stage *stage);             /* their boxes; words of what went wrong */
void stage_program_lines(const Stage *stage); /* program.c: the same of real clients */
void stage_programs(Stage *stage);
Rect stage_client_box(const Stage *stage, HostId client);
/* The first client from that number on, real ones (real.h) last; HOST_NONE: there is none. */
HostId stage_next_client(const Stage *stage, uint32_t from);
Rect stage_client_area(const Stage *stage, HostId client); /* of its card, or its box */
/* "20/s", "3 sent on", "1 error": what the last second was like; true: there were errors. */
bool stage_client_pace(const Stage *stage, HostId client, char out[32]);
/* From the box to the rings of a node, past the other nodes. */
StagePath stage_client_path(const Stage *stage, HostId client, HostId to);
void stage_pills(const Stage *stage); /* names of tiles that matter, above the tokens */
void stage_tokens(const Stage *stage);
void stage_title(Stage *stage);
void stage_notes(const Stage *stage);
void stage_legend(const Stage *stage);

/* What is clicked at a token: its argument is the record that sent the message. */
#define ACTION_MESSAGE 1u

/* One token with its letter (none below 0.7 of the size in the ring form). */
void stage_token(const Stage *stage, MsgKind kind, Point at, float scale);

#endif
