/* protocol.h -- A ProtocolLayer shows the protocol at work over the figure of the run screen: heartbeats, decisive
 * messages, requests, timers, and how far a failover has come.
 *
 * It has no layout of its own. It finds the hosts in whichever figure has been drawn, and draws between them. A frame
 * depends only on the moment that is shown, so pausing, seeking and filming need nothing more. */
#ifndef RUN_PROTOCOL_PROTOCOL_H
#define RUN_PROTOCOL_PROTOCOL_H

#include "sim/analysis/episodes/episodes.h"
#include "viz/figures/election/voters.h"
#include "viz/screens/surface/content.h"
#include "viz/screens/run/travel.h"

#define PROTOCOL_FLIGHT_MS 400U /* the wall time in which a heartbeat is drawn to fly */
#define METER_VOTERS_MAX   6U   /* with more voters, the meter is a gauge */

/* Decisive messages are drawn where they really are. While real clients are served, playback cannot slow for them, so
 * they trail behind as heartbeats do. Without motion, numbered arrows show those of the episode. */
typedef enum ProtocolMode {
    PROTOCOL_OFF,
    PROTOCOL_EXACT,
    PROTOCOL_TRAILING,
    PROTOCOL_STILL
} ProtocolMode;

typedef struct DrawnMessage {
    Transit transit;
    Rect bounds; /* of its disc or label */
    bool is_blocked;
} DrawnMessage;

typedef struct DrawnRequest {
    /* The record of its result, of its redirect, or of the activity of a real client. */
    uint64_t seq;
    HostId client, node;
    ClientEnd end;
} DrawnRequest;

typedef struct DrawnTimer {
    HostId host;
    /* An unanswered ping, the delay before an election, or the time for its votes. */
    DeadlineKind kind;
    NodeId peer; /* the node that has not answered; otherwise NODE_NONE */
    SimTime from, to;
    Point center;
} DrawnTimer;

typedef enum MeterKind {
    METER_NONE,
    METER_REPORTS,
    METER_DELAY, /* before an election, in ms */
    METER_VOTES,
    METER_TALLIES, /* of a split vote */
    METER_FAILOVERS
} MeterKind;

/* How far the decision that the screen follows has come. */
typedef struct ProtocolMeter {
    MeterKind kind;
    Failover failover;
    uint32_t count, total;
    FigureText title, value; /* such as "Failure reports" and "8 of 26 needed" */
    FigureText question;     /* replaces both if the voters are named */
    Voter voters[METER_VOTERS_MAX];
    uint32_t voter_count; /* 0 if there are too many */
    HostId rivals[2];
} ProtocolMeter;

typedef struct ProtocolLayer {
    /* The caller sets these before each frame. */
    ProtocolMode mode;
    SimSpan flight; /* the virtual time that passes in PROTOCOL_FLIGHT_MS */
    /* The picture stands for a whole episode of a script, so it has only what its caption is about. */
    bool is_slide;
    const Model *model;
    const RunIndex *index;
    const UiState *ui;
    HostId observer; /* only the messages and timers of this host are drawn; HOST_NONE for all */
    SimTime since;   /* when the episode began */
    /* Has the unanswered pings if the trace has none; NULL for a stored trace, and at level 2. */
    const struct Sim *sim;
    Rect frame; /* of the figure */

    /* The results of the last frame, in the figure's px. */
    EpisodeKind kind;   /* of the episode */
    HostBits named;     /* the hosts that the caption is about */
    bool is_resharding; /* routine heartbeats are then left out */
    Diagram diagram;
    ProtocolMeter meter;
    ARRAY_OF(DrawnMessage) messages;
    ARRAY_OF(DrawnRequest) requests;
    ARRAY_OF(DrawnTimer) timers;
    bool hides_wave;          /* decisive messages fly, but only between hosts that are not drawn */
    ARRAY_OF(Rect) places;    /* by host; empty if the figure does not draw it */
    ARRAY_OF(Rect) programs;  /* the same for real clients, from REAL_FIRST on */
    ARRAY_OF(Rect) obstacles; /* the texts, named hosts and buttons of the figure */
    ARRAY_OF(Rect) texts;     /* only its texts */
    ARRAY_OF(Rect) walls;
    bool is_zoomed; /* the figure shows only some shards */
} ProtocolLayer;

/* Begins a frame: finds what the meter shows. `caption` is the one below the figure. */
void protocol_read(ProtocolLayer *layer, const Episode *episode, const Caption *caption);
/* Returns the replica whose delay before its election is played slowly, or HOST_NONE. */
HostId protocol_waiting_replica(const Model *model, const RunIndex *index);
/* Adds a note if the heartbeats or the pings of the selected node are not all known. */
void protocol_describe_gaps(const ProtocolLayer *layer, Content *content);
/* Draws into layer->diagram, over the figure `still`. `shown` is that figure, or a frame of the transition to it. */
void protocol_draw_over(ProtocolLayer *layer, const Diagram *still, const DrawList *shown,
                        const Travel *travel);
/* Lists what the layer shows as text: the meter, and the episode's decisive messages in order of time. */
void protocol_content(const ProtocolLayer *layer, Content *content);
bool protocol_is_in_wave(const ProtocolLayer *layer); /* decisive messages are in flight */
void protocol_deinit(ProtocolLayer *layer);

/* --- for the files of this folder --- */

/* The time in which a request and its votes usually arrive. */
#define ELECTION_SPAN      ((SimSpan)100 * SIM_MS)
#define PROTOCOL_TEXT_SIZE 18.0F
#define NAMED_SIZE         30.0F /* a smaller node is a symbol without a name */

/* The objects of the figure, besides its texts and hosts, that a text of the layer must not cover. */
#define PROTOCOL_AVOIDED                                                                           \
    (1U << OBJECT_RANGE | 1U << OBJECT_LINK | 1U << OBJECT_ARROW | 1U << OBJECT_PILL |             \
     1U << OBJECT_KEY | 1U << OBJECT_FLAG | 1U << OBJECT_PARTITION | 1U << OBJECT_NODE)

/* The curve between two nodes. It is the same in both directions. */
typedef struct Route {
    Point from, bend, to;
    float first, last; /* the part of the curve, between 0 and 1, that lies outside the two nodes */
} Route;

/* Returns the place of a host or a real client, which is empty if it is not drawn. */
Rect protocol_place(const ProtocolLayer *layer, HostId host);
bool protocol_has_host(const ProtocolLayer *layer, HostId host); /* the figure draws it */
/* Whether the figure draws both hosts, or is zoomed in on one of two nodes. If there is an observer, it must be one. */
bool protocol_shows_traffic(const ProtocolLayer *layer, HostId a, HostId b);
/* Returns the least power of two by which `count` must be divided to be at most `most`. */
uint32_t protocol_thinning(uint64_t count, uint32_t most);
/* A message is *blocked* if a fault has dropped it. One without a time of arrival is so while a cut is in its way.
 * Otherwise its fate is not known yet, or its receiver is down, and it is not drawn. */
typedef enum Fate { FATE_DELIVERED, FATE_BLOCKED, FATE_UNKNOWN } Fate;
Fate protocol_fate(const ProtocolLayer *layer, const Transit *message);
/* With `is_blocked`, the route ends at the wall of the partition, or else halfway. */
Route route_between(const ProtocolLayer *layer, HostId from, HostId to, bool is_blocked);
Point route_point(const Route *route, float part);
/* Draws a part of a route into the current object, except where it would cross a text or a named host. */
void route_draw(ProtocolLayer *layer, const Route *route, float from, float to, Stroke stroke);
/* Returns the share of a route that route_draw would draw. */
float route_visible_share(const ProtocolLayer *layer, const Route *route);
bool protocol_is_free(const ProtocolLayer *layer, Rect rect);

void protocol_draw_meter(ProtocolLayer *layer, const Diagram *still, const Travel *travel);
void protocol_draw_key(ProtocolLayer *layer, const Diagram *still);
void protocol_draw_numbers(ProtocolLayer *layer, const Diagram *still);
void protocol_draw_timers(ProtocolLayer *layer, const Diagram *still);
void protocol_draw_pings(ProtocolLayer *layer); /* those whose timers have been drawn */
void protocol_draw_requests(ProtocolLayer *layer, const Diagram *still);
void protocol_draw_heartbeats(ProtocolLayer *layer, float alpha);
void protocol_draw_disc(Diagram *diagram, Point center, Point ahead, MsgKind kind, Color color);
void protocol_draw_decisive(ProtocolLayer *layer);
void protocol_describe_decisive(const ProtocolLayer *layer, Text *out);

#endif
