/* sequence.h -- the inside of the sequence figure.
 *
 *   events.c    what happens to the actors, from the trace
 *   scale.c     the x of each moment
 *   lanes.c     actors, and their values or roles
 *   axis.c      the time axis
 *   messages.c  single requests, replies and copies
 *   bulk.c      many of them, and the periods in which nodes acknowledge writes
 *   pauses.c    the periods in which a node holds requests
 *   signals.c   the messages of a failover or an atomic migration, and unanswered pings
 *   marks.c     a client's slot map, the moments of a failover, offsets, and a transaction's queue
 *   timers.c    the timeouts on both sides of a cut, and the age of the last ACK
 *   thread.c    two writes at once, on one thread or on two
 *   columns.c   the form for narrow areas, in which time runs downwards
 *   notes.c     the labels of arrows and periods
 *   traffic.c   the dashboard's form, with all messages of the cluster bus
 *
 * In both forms, x is the direction of time and y leads across the lanes. sequence_point and
 * sequence_rect turn this into a place of the figure.
 *
 * Events are collected up to the end of the beat, so that the scale is the same in all its stills.
 * Only those up to `now` are drawn. */
#ifndef SEQUENCE_SEQUENCE_H
#define SEQUENCE_SEQUENCE_H

#include "viz/figures/sequence/figure.h"
#include "viz/scene/exchanges.h"

#define TRACKS_MAX       5u
#define TRACK_NONE       UINT32_MAX
#define CALLS_MAX        8u /* more requests are bulk traffic */
#define SIGNALS_MAX      9u
#define SIGNAL_TEXT_SIZE 40
#define RECORDS_MAX      200000u /* of types without an index, which are read one by one */
#define BAND_HEIGHT      42.0f
#define MAP_HEIGHT       34.0f
#define WALL_HEIGHT      26.0f
#define PILL_ROOM_MIN    130.0f /* between columns; less shows nothing of a message */

/* A point of the time axis. `order` sorts those of equal time: twice the number of a record, or an
 * odd number for a moment between two records. */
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
    bool is_shut_down; /* it is down, but has not crashed */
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

typedef struct Track { /* the lane of an actor */
    HostId host;
    bool is_client;
    float y, breadth;             /* the middle of the lane, and the width of its bands */
    TraceText key;                /* whose value it shows; empty: it shows its role */
    ARRAY_OF(ValueChange) values; /* the first is the value at the start */
    ARRAY_OF(RoleChange) roles;   /* of the whole run; before the first it is a primary */
    ARRAY_OF(Pause) pauses;
    bool is_unknown; /* an open question hides what happens here */
    bool is_second;  /* another key of the previous track's node */
    bool has_map;    /* a client's lane shows an entry of its slot map */
} Track;

typedef struct Transfer { /* a write on its way to a replica, or the replica's confirmation */
    uint32_t from, to;    /* tracks */
    Instant sent, arrived;
    TraceText value;
    bool is_full; /* a full synchronisation */
} Transfer;

typedef struct Signal { /* a message between nodes; from a track to itself, a decision */
    Transfer flight;
    PillKind kind;
    AtomicStep awaits; /* the receiver's step at its arrival, or ATOMIC_COUNT */
    bool is_ping;
    bool is_periodic; /* it has no label if a cut stops it */
    bool is_queued;   /* it leaves only when its sender next wakes */
    char text[SIGNAL_TEXT_SIZE];
} Signal;

typedef struct Call {
    Exchange exchange;
    uint32_t client, node; /* tracks */
    Instant sent, arrived, replied, ended;
    bool is_compact; /* one pill on the client's lane stands for request and reply */
    bool is_held;    /* the node does not reply at once */
    bool is_stale;
    bool has_inner_error;  /* an element of the reply is an error */
    bool is_stuck;         /* a cut keeps the request from the node until the end */
    Transfer confirmation; /* what a WAIT has waited for; `from` is TRACK_NONE without one */
} Call;

typedef struct SlowLink {
    uint32_t upper, lower; /* tracks */
    Instant at;
    SimSpan latency;
    bool is_one_way;
} SlowLink;

typedef struct Anchor { /* an instant that has a place of its own */
    Instant at;
    float gap;         /* the least distance from the previous one */
    float lead;        /* on a fixed scale, it stands so far before its time */
    uint32_t row;      /* of its label: twice a track, plus 1 below it; or TRACK_NONE */
    float left, right; /* the room that the label needs */
    int pending;       /* 1: a message departs; -1: it arrives */
    bool has_tick;
    bool follows_break; /* the time since the previous one is left out */
    float x;
    float break_x; /* of the break before it, between columns */
} Anchor;

typedef struct Note {
    Point from, to; /* the line that it is about, in the figure */
    TextStyle style;
    char text[OBJECT_TEXT_SIZE];
    PillLook pill;  /* if it has a text, the note is this pill */
    bool has_place; /* it stands at `from`, if that is free */
} Note;

typedef ARRAY_OF(Note) Notes;

typedef enum Detail { DETAIL_FULL, DETAIL_COMPACT, DETAIL_BULK, DETAIL_TRAFFIC } Detail;

typedef struct Sequence {
    Diagram *diagram;
    const FigureInput *input;
    Track tracks[TRACKS_MAX];
    uint32_t track_count;
    Rect plot;   /* between the actors and the right edge, above the axis */
    float pitch; /* between two lanes, unless they are columns */
    bool has_columns;
    Rect heads;   /* above the columns, in the figure */
    Notes *notes; /* until all else is drawn */
    Detail detail;
    bool hides_backstage;
    Moment start, end;
    Instant now;
    Call calls[CALLS_MAX + 1];
    uint32_t call_count;
    Signal signals[SIGNALS_MAX];
    uint32_t signal_count;
    SimSpan span;             /* of a fixed scale; 0: the scale fits the events */
    float span_x, span_width; /* where that lies */
    double px_per_ns;         /* without a fixed scale, where no label needs more room */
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

/* --- events.c --- */

uint32_t sequence_track(const Sequence *self, HostId host); /* TRACK_NONE: no actor */
bool sequence_shows(const Sequence *self, uint64_t seq);
void sequence_read_roles(Sequence *self);
/* Replaces the values, copies, links and calls with those between `start` and `end`. */
void sequence_read_events(Sequence *self);
RoleChange sequence_role_at(const Track *track, Instant instant);
/* When the restart that ends with `start` killed the old process; `start` if that was down already. */
Instant sequence_restart_begin(const Track *track, Instant start);
/* Whether the node believes that it owns the slot, after record `seq` or, if that is later, now. */
bool sequence_claims_at(const Sequence *self, HostId host, uint32_t slot, uint64_t seq);
/* The cut that stops a message between two tracks at this instant, or NULL. */
const Fault *sequence_cut(const Sequence *self, uint32_t from, uint32_t to, Instant instant);
/* The track below which a cut divides all lanes in two; TRACK_NONE if it does not. */
uint32_t sequence_wall_below(const Sequence *self, const Fault *cut);

/* --- scale.c --- */

bool sequence_scale(Sequence *self); /* false: the labels do not fit */
float sequence_x(const Sequence *self, Instant instant);
float sequence_span_x(const Sequence *self, SimSpan elapsed); /* on a fixed scale */

/* --- lanes.c --- */

void sequence_draw_lane_lines(const Sequence *self);
void sequence_draw_actor(const Sequence *self, const Track *track);
void sequence_draw_lanes(const Sequence *self);
void sequence_draw_line(const Sequence *self, Point from, Point to, Stroke stroke);
float sequence_band_width(const Sequence *self, const Track *track, const ValueChange *value);
/* Where a message leaves or meets a lane, on the side of another one. */
Point sequence_port(const Sequence *self, uint32_t track, uint32_t other, Instant instant);
/* The y at which a message meets a cut. */
float sequence_stop_y(const Sequence *self, const Fault *cut, uint32_t from, uint32_t to);
/* Shades a period across all lanes, and labels it above them. */
void sequence_draw_period(const Sequence *self, float left, float right, FlagKind kind,
                          const char *label);

/* --- pauses.c --- */

void sequence_read_pauses(const Sequence *self, Track *track);
void sequence_draw_pause(const Sequence *self, const Track *track, const Pause *pause, Rect band);

/* --- signals.c --- */

void sequence_read_signals(Sequence *self);
/* Sets `now` back to the arrival of a signal, counted from 1. */
void sequence_stop_at_signal(Sequence *self, uint32_t number);
void sequence_draw_signals(const Sequence *self);

/* --- marks.c --- */

void sequence_draw_map(const Sequence *self, const Track *track); /* for the first request's slot */
Instant sequence_promotion(const Sequence *self, uint32_t track); /* INSTANT_NEVER: none is shown */
/* The last copy that a replica, promoted by this instant, has never received; or NULL. */
const Transfer *sequence_lost_copy(const Sequence *self, uint32_t track, Instant instant);
/* Whether this change drops a write that no other lane has. */
bool sequence_loses_write(const Sequence *self, const Track *track, const ValueChange *value);
/* Whether a full copy has replaced this value, which the promoted replica never received. */
bool sequence_is_overwritten(const Sequence *self, const Track *track, const ValueChange *value);
/* When a primary first suspects another node. INSTANT_NEVER: that is not shown. */
Instant sequence_timeout(const Sequence *self, uint32_t track);
/* A node's replication offset after record `seq`. False: it is not shown, or not recorded. */
bool sequence_offset(const Sequence *self, uint32_t track, uint64_t seq, uint64_t *offset);
bool sequence_marks_below(const Sequence *self,
                          uint32_t track); /* no room is left above the lane */
void sequence_draw_marks(const Sequence *self, uint32_t track);
void sequence_draw_election(const Sequence *self); /* behind the lanes */
void sequence_draw_queue(const Sequence *self);    /* behind the lanes */

/* --- timers.c --- */

void sequence_draw_timers(const Sequence *self);
void sequence_draw_ack_age(const Sequence *self); /* behind the lanes */

/* --- thread.c --- */

/* Draws all but the notes. False: it is not asked for, or two clients do not write at once. */
bool sequence_draw_thread(Sequence *self);

/* --- axis.c --- */

void sequence_draw_axis(const Sequence *self);
void sequence_draw_time_arrow(const Sequence *self); /* the axis without its ticks */

/* --- columns.c --- */

void sequence_place_columns(Sequence *self, Rect area);
void sequence_draw_head(const Sequence *self, const Track *track);
/* Writes at the top of a band. False: there is no room. Only a value is ever cut. */
bool sequence_label_column(const Sequence *self, Rect band, TextStyle style, const char *text);
float sequence_pill_room(const Sequence *self, const Call *call); /* the greatest width */
float sequence_pill_y(const Sequence *self, const Call *call, float width);

/* --- notes.c --- */

/* Asks for a label near a line. With style.on, it gets a background of that colour. */
void sequence_note(const Sequence *self, Point from, Point to, TextStyle style, const char *text);
/* Asks for a label at a point of the rows; if that is taken, at the nearest free one. */
void sequence_label(const Sequence *self, Point at, TextStyle style, const char *text);
void sequence_draw_notes(const Sequence *self);

/* --- messages.c --- */

typedef struct CallWidths {
    float request, reply; /* of a compact call, `reply` is that of its only pill */
} CallWidths;

CallWidths sequence_call_widths(const Sequence *self, const Call *call);
/* Draws a message as far as it has come, and returns that point. It waits at a cut until it arrives. */
Point sequence_draw_flight(const Sequence *self, Transfer flight, Point from, Point to,
                           ArrowStyle style);
void sequence_draw_lag(const Sequence *self);
void sequence_draw_messages(const Sequence *self);

/* --- bulk.c --- */

bool sequence_has_workload(const Sequence *self);
void sequence_draw_bulk(const Sequence *self);
void sequence_draw_handover(const Sequence *self); /* behind the lanes */
void sequence_draw_cap(const Sequence *self);      /* behind the lanes */
void sequence_draw_writes(const Sequence *self, const Track *track);

/* --- traffic.c --- */

void sequence_draw_traffic(Sequence *self, const SequenceTraffic *traffic);

#endif
