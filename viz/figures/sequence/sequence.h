/* sequence.h -- This internal header defines the Sequence that the files of the sequence figure share: its lanes
 * (*tracks*), the events on them, and the time scale. Values and roles are drawn as *bands* on a lane.
 *
 * The lanes are rows, or in a narrow area columns in which time runs downwards. In both forms, x is the direction of
 * time and y leads across the lanes; sequence_point and sequence_rect convert this to a place in the figure.
 *
 * Events are collected up to the end of the beat, so that the scale is the same in all its pictures. Only those up to
 * `now` are drawn. */
#ifndef SEQUENCE_SEQUENCE_H
#define SEQUENCE_SEQUENCE_H

#include "viz/figures/sequence/figure.h"
#include "viz/scene/exchanges.h"

#define TRACKS_MAX       5u
#define TRACK_NONE       UINT32_MAX
#define CALLS_MAX        8u /* more requests than this are drawn as thin lines, without labels */
#define SIGNALS_MAX      9u
#define SIGNAL_TEXT_SIZE 40
#define RECORDS_MAX      200000u /* most records scanned one by one, for types without an index */
#define BAND_HEIGHT      42.0f
#define MAP_HEIGHT       34.0f
#define WALL_HEIGHT      26.0f
#define PILL_ROOM_MIN    130.0f /* least room between vertical lanes for a useful message label */

/* A point on the time axis. `order` sorts points of equal time: it is twice the number of a record, or odd for a moment
 * between two records. */
typedef struct Instant {
    SimTime time;
    uint64_t order;
} Instant;

static inline Instant instant_of(uint64_t seq, SimTime time)
{
    return (Instant){time, 2 * seq};
}

static inline bool instant_is_before(Instant a, Instant b)
{
    return a.time != b.time ? a.time < b.time : a.order < b.order;
}

#define INSTANT_NEVER ((Instant){SIM_TIME_NEVER, UINT64_MAX})

typedef struct ValueChange {
    Instant at;
    TraceText value;
    bool exists;
    KeyChange change;
} ValueChange;

typedef struct RoleChange {
    Instant at;
    bool is_down, is_replica;
    HostId primary;
    bool is_shut_down; /* the node is down because of a shutdown, not a crash */
} RoleChange;

typedef enum PauseKind {
    PAUSE_NONE,
    PAUSE_WRITES,
    PAUSE_ALL,
    PAUSE_BLOCKED,
    PAUSE_FROZEN
} PauseKind;

typedef struct Pause {
    PauseKind kind;
    Instant from, to;
} Pause;

typedef struct Track { /* an actor's lane: its timeline in the figure */
    HostId host;
    bool is_client;
    float y, breadth; /* the middle of the lane, and its thickness */
    TraceText key;    /* the key whose value the lane shows; if empty, it shows the node's role */
    ARRAY_OF(ValueChange) values; /* the key's values over time, from the one at the start */
    /* The node's changes of role during the whole run. Before the first change, the node is a primary. */
    ARRAY_OF(RoleChange) roles;
    ARRAY_OF(Pause) pauses;
    bool is_unknown; /* a lesson's open question hides what happens on this lane */
    bool is_second;  /* this lane shows a second key of the same node as the previous lane */
    bool has_map;    /* a client's lane shows an entry of its slot map */
} Track;

typedef struct Transfer { /* a write on its way to a replica, or the replica's confirmation */
    uint32_t from, to;    /* indices in Sequence.tracks */
    Instant sent, arrived;
    TraceText value;
    bool is_full; /* this is a full synchronisation, not a single write */
} Transfer;

typedef struct Signal { /* a message between nodes, or an event at one node if from == to */
    Transfer flight;
    PillKind kind;
    AtomicStep awaits; /* receiver's migration step that marks arrival; ATOMIC_COUNT if none */
    bool is_ping;
    bool is_periodic; /* a replica's ACK, which gets no label if a network cut stops it */
    bool is_queued;   /* the message leaves only when its sender next wakes up */
    char text[SIGNAL_TEXT_SIZE];
} Signal;

typedef struct Call {
    Exchange exchange;
    uint32_t client, node; /* indices in Sequence.tracks */
    Instant sent, arrived, replied, ended;
    bool is_compact; /* one label on the client's lane shows both request and reply */
    bool is_held;    /* the node does not reply at once */
    bool is_stale;
    bool has_inner_error;  /* an element of the reply is an error */
    bool is_stuck;         /* a network cut keeps the request from the node until the beat ends */
    Transfer confirmation; /* the replica's ACK that a WAIT waited for; else `from` is TRACK_NONE */
} Call;

typedef struct SlowLink {
    uint32_t upper, lower; /* indices in Sequence.tracks */
    Instant at;
    SimSpan latency;
    bool is_one_way;
} SlowLink;

typedef struct Anchor { /* an instant that gets its own position on the axis */
    Instant at;
    float gap;         /* least distance on the time axis from the previous instant */
    float lead;        /* px by which it is drawn early, if the time axis has a fixed length */
    uint32_t row;      /* its label's row: 2 * index of its timeline, + 1 if below; or TRACK_NONE */
    float left, right; /* the room that its label needs before and after it */
    int in_transit;    /* 1 if a message departs at this instant, -1 if one arrives */
    bool has_tick;
    bool follows_break; /* the time axis omits the idle time before this instant */
    float x;
    float break_x; /* where the symbol for omitted time is drawn, when time runs downwards */
} Anchor;

typedef struct Note {
    Point from, to; /* the arrow or line that this label belongs to, in figure coordinates */
    TextStyle style;
    char text[OBJECT_TEXT_SIZE];
    PillLook pill;  /* if pill.text is set, the label is drawn in a rounded box, like a message */
    bool has_place; /* the label goes at the point `from`, if that place is free */
    bool
        is_of_link; /* it belongs between two lanes, and covers vertical ones rather than leave that place */
} Note;

typedef ARRAY_OF(Note) Notes;
typedef ARRAY_OF(Instant) Instants;

typedef enum Detail { DETAIL_FULL, DETAIL_COMPACT, DETAIL_BULK, DETAIL_TRAFFIC } Detail;

typedef struct Sequence {
    Diagram *diagram;
    const FigureInput *input;
    Track tracks[TRACKS_MAX];
    uint32_t track_count;
    Rect plot;   /* the lanes' area: between the actors and the right edge, above the axis */
    float pitch; /* distance between two lanes, if they are horizontal */
    bool has_columns;
    Rect heads;   /* room for the actors above vertical lanes, in figure coordinates */
    Notes *notes; /* labels without a fixed place, which are collected here and drawn last */
    Instants
        *instants; /* the time of each statement of the description; NULL in the Messages tab */
    Detail detail;
    bool hides_backstage;
    Moment start, end;
    Instant now;
    Call calls[CALLS_MAX + 1];
    uint32_t call_count;
    Signal signals[SIGNALS_MAX];
    uint32_t signal_count;
    SimSpan span;             /* fixed length of the time axis; 0: fitted to the events */
    float span_x, span_width; /* position and width of the time axis, if its length is fixed */
    double px_per_ns;         /* scale of a fitted time axis, wherever no label needs more room */
    ARRAY_OF(Transfer) copies;
    ARRAY_OF(SlowLink) links;
    ARRAY_OF(Anchor) anchors;
} Sequence;

static inline bool sequence_has_passed(const Sequence *self, Instant instant)
{
    return !instant_is_before(self->now, instant);
}

static inline Point sequence_point(const Sequence *self, Point at)
{
    return self->has_columns ? (Point){at.y, at.x} : at;
}

static inline Rect sequence_rect(const Sequence *self, Rect rect)
{
    return self->has_columns ? (Rect){rect.y, rect.x, rect.h, rect.w} : rect;
}

/* Returns the id that the arrow, the label and the description of a message share. */
static inline uint64_t sequence_message(Instant at, uint32_t receiver)
{
    return at.order * TRACKS_MAX + receiver;
}

/* --- describe.c --- */

const char *sequence_name(const Sequence *self, uint32_t track);
/* Adds a statement to the description, after those of the same or an earlier time. */
void sequence_state(const Sequence *self, Instant at, Statement statement);
/* States what the host of a lane does, such as "crashes". */
void sequence_state_event(const Sequence *self, const Track *track, Instant at, const char *format,
                          ...) __attribute__((format(printf, 4, 5)));
/* States what a lane shows at the start of the time axis. */
void sequence_state_start(const Sequence *self, const Track *track, const char *verb,
                          const char *plural, const char *object);
/* States a message that sequence_draw_flight draws, and whether it has arrived. */
void sequence_state_flight(const Sequence *self, Transfer flight, const char *what, bool is_quoted);

/* --- events.c --- */

uint32_t sequence_track(const Sequence *self, HostId host); /* the host's lane, or TRACK_NONE */
bool sequence_shows(const Sequence *self, uint64_t seq);
void sequence_read_roles(Sequence *self);
/* Reads the keys' values, replicated writes, slow links and requests from self->start to self->end from the trace. */
void sequence_read_events(Sequence *self);
RoleChange sequence_role_at(const Track *track, Instant instant);
/* A restart is recorded as a kill and a start. Returns the instant of the kill, or `start` if the node was already
 * down. */
Instant sequence_restart_begin(const Track *track, Instant start);
/* Whether the node believes that it owns the slot after record `seq`. A `seq` in the future means now. */
bool sequence_claims_at(const Sequence *self, HostId host, uint32_t slot, uint64_t seq);
/* Returns the network cut that stops a message between the hosts of two lanes at this instant, or NULL. */
const Fault *sequence_cut(const Sequence *self, uint32_t from, uint32_t to, Instant instant);
/* If the network cut separates timelines 0..i from all the others, returns i; otherwise TRACK_NONE. */
uint32_t sequence_wall_below(const Sequence *self, const Fault *cut);

/* --- scale.c --- */

bool sequence_scale(Sequence *self); /* lays out the time axis; false if the labels do not fit */
float sequence_x(const Sequence *self, Instant instant);
float sequence_span_x(const Sequence *self, SimSpan elapsed); /* only if self->span is set */

/* --- lanes.c --- */

void sequence_draw_lane_lines(const Sequence *self);
void sequence_draw_actor(const Sequence *self, const Track *track);
void sequence_draw_lanes(const Sequence *self);
void sequence_draw_line(const Sequence *self, Point from, Point to, Stroke stroke);
float sequence_band_width(const Sequence *self, const Track *track, const ValueChange *value);
/* Returns the point at which a message leaves or meets the lane `track`, on its edge that faces the lane `other`. */
Point sequence_port(const Sequence *self, uint32_t track, uint32_t other, Instant instant);
/* Returns the y at which a network cut stops a message from lane `from` to lane `to`. */
float sequence_stop_y(const Sequence *self, const Fault *cut, uint32_t from, uint32_t to);
/* Shades a period across all lanes, and labels it above them. */
void sequence_draw_period(const Sequence *self, float left, float right, FlagKind kind,
                          const char *label);

/* --- pauses.c --- */

void sequence_read_pauses(const Sequence *self, Track *track);
void sequence_draw_pause(const Sequence *self, const Track *track, const Pause *pause, Rect band);

/* --- signals.c --- */

void sequence_read_signals(Sequence *self);
/* Ends the figure at the arrival of the `number`th message between nodes (from 1), and removes the later messages. */
void sequence_stop_at_signal(Sequence *self, uint32_t number);
void sequence_draw_signals(const Sequence *self);

/* --- marks.c --- */

/* Draws the client's slot map entry for the slot of the first request. */
void sequence_draw_map(const Sequence *self, const Track *track);
bool sequence_shows_stale(const Sequence *self, const Call *call);
/* Returns when the node of lane `track` is promoted, or INSTANT_NEVER if no promotion is shown. */
Instant sequence_promotion(const Sequence *self, uint32_t track);
/* If the replica of lane `track` was promoted by `instant`, returns the last write that never reached it, or NULL. */
const Transfer *sequence_lost_copy(const Sequence *self, uint32_t track, Instant instant);
/* Whether this change of the key's value discards a write that no other drawn node has. */
bool sequence_loses_write(const Sequence *self, const Track *track, const ValueChange *value);
/* Whether this value of the key is a write lost in a failover, which a full synchronisation has since overwritten. */
bool sequence_is_overwritten(const Sequence *self, const Track *track, const ValueChange *value);
/* Returns when the primary of lane `track` first suspects another node, or INSTANT_NEVER if that is not shown. */
Instant sequence_timeout(const Sequence *self, uint32_t track);
/* Sets *offset to a node's replication offset after record `seq`. Returns false if it is not shown or not recorded. */
bool sequence_offset(const Sequence *self, uint32_t track, uint64_t seq, uint64_t *offset);
/* Whether a lane's labels go below it, because there is no room above. */
bool sequence_marks_below(const Sequence *self, uint32_t track);
void sequence_draw_marks(const Sequence *self, uint32_t track);
void sequence_draw_election(const Sequence *self); /* shades an election, behind the lanes */
void sequence_draw_queue(const Sequence *self);    /* shades the time that MULTI queues commands */

/* --- timers.c --- */

void sequence_draw_timers(const Sequence *self);
/* Shades, behind the lanes, the time from a replica's last REPLCONF ACK to the client's first refused request. */
void sequence_draw_ack_age(const Sequence *self);

/* --- thread.c --- */

/* Draws how a node's single thread executes two simultaneous writes; sequence_draw_notes adds the labels later. Returns
 * false unless the figure's option `show` lists "thread" or "race", and two clients write at once. */
bool sequence_draw_thread(Sequence *self);

/* --- axis.c --- */

void sequence_draw_axis(const Sequence *self);
void sequence_draw_time_arrow(const Sequence *self); /* draws the time axis without its ticks */

/* --- columns.c --- */

void sequence_place_columns(Sequence *self, Rect area);
void sequence_draw_head(const Sequence *self, const Track *track);
/* Writes a text at the top of a box on a vertical lane; false if it does not fit. Only monospaced text is truncated. */
bool sequence_label_column(const Sequence *self, Rect band, TextStyle style, const char *text);
/* Returns the width available for the label of a request or its reply, when time runs downwards. */
float sequence_pill_room(const Sequence *self, const Call *call);
float sequence_pill_y(const Sequence *self, const Call *call, float width);

/* --- notes.c --- */

/* Queues a label that sequence_draw_notes will place near a line. If style.on is set, it is the background colour. */
void sequence_note(const Sequence *self, Point from, Point to, TextStyle style, const char *text);
/* Queues a label for the point `at`, or for the nearest free place if that one is taken. */
void sequence_label(const Sequence *self, Point at, TextStyle style, const char *text);
void sequence_draw_notes(const Sequence *self);

/* --- messages.c --- */

typedef struct CallWidths {
    float request, reply; /* label widths; if one label shows both, `reply` is its width */
} CallWidths;

CallWidths sequence_call_widths(const Sequence *self, const Call *call);
/* Draws a message as far as it has travelled, and returns that point. At a network cut, it waits until delivered. */
Point sequence_draw_flight(const Sequence *self, Transfer flight, Point from, Point to,
                           ArrowStyle style);
void sequence_draw_lag(const Sequence *self);
void sequence_draw_messages(const Sequence *self);

/* --- bulk.c --- */

bool sequence_has_workload(const Sequence *self);
void sequence_draw_bulk(const Sequence *self);
void sequence_draw_handover(const Sequence *self); /* shades when none or two nodes take writes */
void sequence_draw_cap(const Sequence *self);      /* shades inconsistent or unavailable periods */
void sequence_draw_writes(const Sequence *self, const Track *track);

/* --- traffic.c --- */

void sequence_draw_traffic(Sequence *self, const SequenceTraffic *traffic);

#endif
