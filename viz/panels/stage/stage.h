/* stage.h -- This header declares what the files of the stage share: how the stage is divided, and the layers that are
 * drawn on it. The stage is the panel that shows the nodes and their messages; plan.h is its interface.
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

#define TITLE_HEIGHT       84.0f /* height reserved for the title above the figure */
#define LEGEND_HEIGHT      44.0f
#define CLIENT_ROW         44.0f /* height of the row of clients */
#define CLIENT_ROW_LOW     30.0f
#define CLIENT_PITCH_LEAST 124.0f
#define PROGRAM_PITCH      232.0f /* the largest distance between the boxes of real clients */
#define CLIENT_GAP         12.0f

/* The part of the stage that shows a multi-step operation. */
typedef struct StepsRoom {
    const ProcedureModel *procedure; /* the multi-step operation that is shown, or NULL */
    float taken; /* progress (0..1) of the animation in which the figure makes room for the steps */
    /* The row of the operation's steps, and the boxes "now", "waits for" and "next" (height 0 if they do not fit). */
    Rect rail, boxes;
} StepsRoom;

/* How the stage (the dashboard's main panel) is divided among the figure, the clients and an operation's steps. */
typedef struct StageMap {
    FigureKind figure;
    uint32_t hosts;    /* number of nodes and simulated clients */
    uint32_t programs; /* number of real clients, in a row below the figure */
    float client_pitch;
    bool has_many_nodes, is_low;
    Rect field; /* the area of the figure */
    StepsRoom steps;
} StageMap;

void stage_map(StageMap *map, const Model *model, const UiState *ui, Rect rect);
/* Shrinks the figure's area (map->field) to make room for the steps of an operation such as a rolling restart. */
void stage_steps_divide(StageMap *map, const Model *model, const UiState *ui, Rect rect);
/* Places the real clients in a row below the figure (client_row.c). */
void stage_place_programs(const StageMap *map, const Model *model, const UiState *ui,
                          StagePlan *plan);

#define STAGE_WORDS_MAX 12u
typedef struct StageWords { /* areas of labels that other labels must not cover */
    uint32_t count;
    Rect rects[STAGE_WORDS_MAX];
} StageWords;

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
    HostId observer; /* the node or client whose view is shown; HOST_NONE for the true state */
    /* When a client's view is shown: for each host, how many slots the client's slot map wrongly assigns to it. */
    uint16_t stale_slots[HOSTS_MAX];
    uint32_t old_slots;      /* number of out-of-date slots in the slot map of the shown client */
    uint16_t last_old;       /* the highest out-of-date slot in that slot map */
    StageWords client_words; /* the areas of the error and redirect labels on clients' lines */
    bool has_moving;         /* a single slot is migrating, and `moving` describes it */
    MovingSlot moving;
    /* How many messages of each kind are drawn in flight, except routine ones such as PING, PONG and replication. */
    uint32_t rare_of_kind[MSG_COUNT];
    uint32_t flight_stride; /* for speed, only one in this many messages in flight is examined */
    uint32_t rare_total, common, common_shown, waiting, flashes;
    bool is_crowded; /* so many non-routine messages are in flight that their symbols shrink */
} Stage;

static inline bool stage_has_place(const Stage *stage, uint32_t host)
{
    return host < stage->plan->places.count && stage->plan->places.items[host].radius > 0;
}

static inline bool stage_is_client(const Model *model, uint32_t host)
{
    return model->state.hosts.items[host].status == PROCESS_NEVER;
}

/* Returns the node or client whose view of the cluster is shown, or HOST_NONE if the true state is shown. */
HostId stage_observer(const Model *model, const UiState *ui);
/* Returns true if the current step of an operation restarts the host. */
bool stage_restarts(const Stage *stage, HostId host);
/* Returns the name of a host or a real client; "?" if there is no such host. */
const char *stage_host_name(const Stage *stage, HostId host);
HostId stage_host_of(const Stage *stage, NodeId node);
bool stage_is_running(const Stage *stage, HostId host); /* neither dead nor frozen */
/* Returns true if another running process knows the host's node. A host whose node was forgotten, or was lost with its
 * disk, is not part of the cluster. */
bool stage_is_known(const Model *model, HostId host);
/* Returns true if the user has chosen to see the cluster as one client's slot map describes it. */
bool stage_is_by_client(const Stage *stage);
void stage_read_client_map(Stage *stage); /* counts the shown client's out-of-date slots */
void stage_client_title(const Stage *stage, Text *head, Text *under);
/* Returns true if the host whose view is shown has a running or frozen process, and therefore has beliefs. */
bool stage_is_believer(const Stage *stage);
/* Returns true if the node's host is running this node now. A host that has lost its disk runs a new node. */
bool stage_is_present(const Stage *stage, NodeId node);
/* Formats seconds with one decimal ("12.5"), or with three ("7.461") while playback is paused or slow. */
void stage_seconds(const Stage *stage, SimSpan span, char out[24]);
/* Formats a small count as a word ("six"), and a larger one in digits ("13"). */
const char *stage_count_word(uint32_t count, char out[16]);
/* Counts the sides of a partition that have a running process. */
uint32_t stage_islands_count(const Model *model);
bool stage_is_cut(const Stage *stage); /* true if a partition is drawn; never in a host's view */

/* ---- voters ---- */

#define VOTERS_MAX 512u
/* Lists the voting primaries as `host` sees them (reachable, not heard from, or lost). Returns their number. */
uint32_t stage_voters(const Stage *stage, HostId host, Voter voters[VOTERS_MAX]);
/* Lists the voting primaries that the current election's candidate knows, with their votes. Returns their number. */
uint32_t stage_votes(const Stage *stage, Voter voters[VOTERS_MAX]);
/* Sorts the voters by state, so that the bar that shows the quorum fills from one end. Returns how many are reachable
 * or have voted; these come first. */
uint32_t stage_sort_voters(Voter *voters, uint32_t count);

/* ---- paths ---- */

typedef struct StagePath {
    Point a, control, b; /* a quadratic Bezier curve from one host's centre to another's */
    float from, to; /* the curve's parameter (0..1) where it leaves one host and meets the other */
} StagePath;

StagePath stage_path(const Stage *stage, HostId a, HostId b);
Point path_at(const StagePath *path, float t);
/* Draws the part of a curve between the parameters `from` and `to`, where 0 is its start and 1 its end. */
void path_draw(const Stage *stage, const StagePath *path, float from, float to, Stroke stroke);

/* ---- figures ---- */

FigureFit stage_fit(const StageMap *map, const UiState *ui);
/* Draws the figure into plan->still, and takes the positions of the hosts from it. */
void stage_plan_figure(StagePlan *plan, const StageMap *map, const Model *model, const UiState *ui,
                       const TextMetrics *metrics);
/* Draws the figure, an outline around the selected host, and symbols on the nodes that an operation restarts. */
void stage_figure(const Stage *stage);
/* Returns true if a label in `rect` would cover a text, an actor or an arrow of the figure. */
bool stage_covers_figure(const Stage *stage, Rect rect);
/* Returns true if a label in `rect` would cover a text of the figure. */
bool stage_covers_text(const Stage *stage, Rect rect);
/* The middle of the figure's arrow from one node to another; false if it has none. */
bool stage_arrow_middle(const Stage *stage, HostId from, HostId to, Point *middle);
void stage_notes(const Stage *stage);

/* ---- layers, bottom to top; each draws itself completely ---- */

/* Counts the non-routine messages in flight (not PING, PONG or replication), and sets flight_stride and is_crowded. */
void stage_count_rare(Stage *stage);
/* Draws a trail behind each message in flight, in a layer below the nodes, and counts these messages. */
void stage_trails(Stage *stage);
void stage_steps(const Stage *stage); /* draws the steps of a multi-step operation */
/* Draws a check mark on a node that an operation has restarted, or a ring on the node that is restarting now. */
void stage_step_mark(const Stage *stage, HostId host, const HostPlace *place);
void stage_program_lines(const Stage *stage); /* connects real clients to their nodes */
void stage_programs(Stage *stage);
Rect stage_client_box(const Stage *stage, HostId client);
/* Summarizes a client's last second, such as "20/s" or "3 redir.". Returns true if requests failed or are waiting. */
bool stage_client_pace(const Stage *stage, HostId client, char out[32]);
/* Returns the path from a client's box to a node, avoiding the other nodes. */
StagePath stage_client_path(const Stage *stage, HostId client, HostId to);
void stage_common_tokens(const Stage *stage); /* draws routine messages, behind the texts */
void stage_rare_tokens(const Stage *stage);   /* draws rare messages in flight, such as FAIL */
void stage_title(const Stage *stage);
void stage_legend(const Stage *stage);

/* The action of a click on the symbol of a message in flight. Its argument is the MSG_SENT record. */
#define ACTION_MESSAGE 1u

/* Draws the symbol of a message in flight. The letter that shows its kind is omitted below a scale of 0.7. */
void stage_token(const Stage *stage, MsgKind kind, Point at, float scale);

#endif
