/* stage.h -- the stage of the view, inside: how it is divided, and what its layers share.
 *
 *   plan.c    where every host stands, for drawing and for the mouse
 *   map.c     the form of the stage and its room; zones and columns of many nodes
 *   choice.c  which figure fits the moment; figure.c draws it; note.c adds words to its hosts
 *   many.c    places for 13 nodes and more; small.c draws them as capsules and tiles
 *   island.c  their zones and islands; quorum.c the headings; opinion.c what an island believes
 *   look.c    what is shown of one node, in truth or in a lens; by_client.c the Client lens
 *   flight.c  messages under way; token.c draws one; path.c the curve between two nodes
 *   title.c   what is going on; title_slots.c while slots move
 *   steps.c   a multi-step operation: its steps, and marks on nodes that restart
 *   client.c  simulated clients; program.c real ones; client_row.c their row; route.c their lines
 *
 * All of it is pure: a frame depends only on the trace, the moment and the UiState. */
#ifndef PANELS_STAGE_STAGE_H
#define PANELS_STAGE_STAGE_H

#include "viz/panels/stage/plan.h"
#include "viz/scene/many.h"
#include "viz/scene/moving_slot.h"
#include "viz/scene/procedure.h"
#include "viz/scene/real.h"
#include "viz/scene/scene.h"
#include "viz/scene/shard.h"
#include "viz/ui/meter.h"
#include "viz/ui/ui.h"

typedef enum StageForm { FORM_FIGURE, FORM_CAPSULES, FORM_TILES } StageForm;

#define CAPSULES_HOSTS_MAX 120u
#define ZONES_MAX          12u   /* more zones are shown as one */
#define TITLE_HEIGHT       84.0f /* of the lines at the top left, the banner included */
#define LEGEND_HEIGHT      44.0f
#define CLIENT_ROW         44.0f /* height of the row of clients */
#define CLIENT_ROW_LOW     30.0f
#define CLIENT_PITCH       168.0f
#define CLIENT_PITCH_LEAST 124.0f
#define PROGRAM_PITCH      232.0f /* of real clients among themselves: there is more to tell of them */
#define CLIENT_GAP         12.0f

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
    StageFigure figure;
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
    Rect field; /* where nodes may stand */
    float radius;
    float pitch;          /* capsules: between columns; tiles: between tiles */
    uint32_t block_width; /* capsules: columns side by side, in so many blocks one below another */
    uint32_t blocks;
    float block_height;
    float row_pitch; /* capsules: between rows of a band */
    /* Islands that consist of whole neighbouring zones are drawn as bands with a strait between. */
    bool zones_are_islands;
    uint16_t zone_island[ZONES_MAX];
    float drift; /* 0 together, 1 apart */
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
/* Of capsules and tiles: fills map->hosts places. */
void stage_map_places(StageMap *map, HostPlace *places);
/* Clients stand in a row below (client_row.c). */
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
    float freshness;        /* 1 new .. 0 older than the node timeout */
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
    StageWords client_words; /* on the lines of clients; errors, redirections */
    bool has_moving;         /* one slot moves, and is shown: */
    MovingSlot moving;
    bool has_flags_inside;           /* there is a cut: */
    uint16_t flag_inside[HOSTS_MAX]; /* the worst that its own island believes of each host */
    IslandOpinion opinions[ISLANDS_SUMMED];
    /* Of the messages under way, counted by stage_trails: */
    uint32_t rare_of_kind[MSG_COUNT];
    uint32_t flight_stride; /* one of so many messages in flight is looked at */
    uint32_t rare_total, common, common_shown, waiting, flashes;
    bool is_crowded; /* so many rare ones that letters would hide each other */
} Stage;

static inline bool stage_has_place(const Stage *stage, uint32_t host)
{
    return host < stage->plan->places.count && stage->plan->places.items[host].radius > 0;
}

static inline HostPlace stage_round_place(Point at, float radius)
{
    return (HostPlace){at, radius, {at.x - radius, at.y - radius, 2 * radius, 2 * radius}};
}

/* The node or client of the lens; HOST_NONE: the truth is shown. */
HostId stage_observer(const Model *model, const UiState *ui);
HostLook stage_look(const Stage *stage, HostId host);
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
bool stage_is_known(const Model *model, HostId host);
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

/* Voting primaries as one host believes: in reach, not heard, lost. Returns how many. */
#define VOTERS_MAX 512u
uint32_t stage_voters(const Stage *stage, HostId host, Voter voters[VOTERS_MAX]);
/* The same as the candidate of the election under way believes: voted for it, asked, lost to it. */
uint32_t stage_votes(const Stage *stage, Voter voters[VOTERS_MAX]);
/* Reached first, then asked, not heard, lost: the line then reads as a limit. Returns the reached.
 */
uint32_t stage_sort_voters(Voter *voters, uint32_t count);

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

StagePath stage_path(const Stage *stage, HostId a, HostId b);
Point path_at(const StagePath *path, float t);
/* Draws the part between two values of t. */
void path_draw(const Stage *stage, const StagePath *path, float from, float to, Stroke stroke);
/* How far a message gets that a partition blocks. */
float path_blocked_at(const Stage *stage, const StagePath *path, HostId from);

/* ---- figures ---- */

FigureFit stage_fit(const StageMap *map, const UiState *ui);
/* Draws the still into the plan, and takes the places of the hosts from it. */
void stage_plan_figure(StagePlan *plan, const StageMap *map, const Model *model, const UiState *ui,
                       const TextMetrics *metrics);
void stage_figure(const Stage *stage); /* with the selection and the marks of an operation */
/* Would a label there cover a text or an actor of the figure? */
bool stage_covers_figure(const Stage *stage, Rect rect);
/* The middle of the figure's arrow from one node to another; false if it has none. */
bool stage_arrow_middle(const Stage *stage, HostId from, HostId to, Point *middle);
void stage_notes(const Stage *stage);

/* ---- layers, bottom to top; each draws itself completely ---- */

void stage_islands(const Stage *stage);      /* bands, straits */
void stage_strait_words(const Stage *stage); /* how long it has been cut */
void stage_bands_words(const Stage *stage);  /* names of zones or islands */
void stage_tints(const Stage *stage);        /* islands that are not whole zones, many nodes */
void stage_count_rare(Stage *stage);         /* how many rare messages fly: tokens get smaller */
void stage_trails(Stage *stage);             /* behind the nodes; counts what is under way */
void stage_steps(const Stage *stage);        /* of an operation: the rail; now, waits for, next */
/* On a node of that radius: a tick where it was restarted, a ring where it restarts now. */
void stage_step_mark(const Stage *stage, HostId host, const HostPlace *place);
void stage_tick(const Stage *stage, Point at, float radius);
void stage_capsules(const Stage *stage); /* outlines and columns' names, below the nodes */
void stage_small_nodes(const Stage *stage);
void stage_client_lines(const Stage *stage);  /* to nodes that sent errors or redirects */
void stage_clients(Stage *stage);             /* their boxes; words of what went wrong */
void stage_program_lines(const Stage *stage); /* program.c: the same of real clients */
void stage_programs(Stage *stage);
Rect stage_client_box(const Stage *stage, HostId client);
/* The first client from that number on, real ones (real.h) last; HOST_NONE: there is none. */
HostId stage_next_client(const Stage *stage, uint32_t from);
/* "20/s", "3 redir.", "1 error": what the last second was like; true: there were errors. */
bool stage_client_pace(const Stage *stage, HostId client, char out[32]);
/* From the box to a node, past the other nodes. */
StagePath stage_client_path(const Stage *stage, HostId client, HostId to);
void stage_pills(const Stage *stage); /* names of tiles that matter, above the tokens */
void stage_tokens(const Stage *stage);
void stage_title(const Stage *stage);
void stage_legend(const Stage *stage);

/* What is clicked at a token: its argument is the record that sent the message. */
#define ACTION_MESSAGE 1u

/* One token with its letter (none below 0.7 of its size). */
void stage_token(const Stage *stage, MsgKind kind, Point at, float scale);

#endif
