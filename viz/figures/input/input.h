/* input.h -- A FigureInput holds everything that a figure is drawn from: the model at one moment, the options, the area
 * and the beat, which is one step of a lesson. A figure is a pure function of it.
 *
 * No figure may reveal what happens later in the run. A time axis that just fits an outage would reveal its end, so
 * the length of an axis comes from the option `span` or from the node timeout. */
#ifndef INPUT_INPUT_H
#define INPUT_INPUT_H

#include "viz/figures/diagram/vocabulary.h"
#include "viz/scene/beats.h"

/* How long gossip about a node is ignored after CLUSTER FORGET (protocol.md §4.6). Simplified: this is the default of
 * cluster-blacklist-ttl, which the trace does not record. */
#define FORGET_SPAN ((SimSpan)60 * SIM_SEC)

/* The areas of a figure: wide, in a lesson; narrow, beside a card or a column of text; and portrait, on an upright
 * phone or tablet. Backgrounds may extend FIGURE_BLEED further at each side. */
#define FIGURE_AREA     ((Rect){40, 64, 1200, 484})
#define FIGURE_NARROW   ((Rect){40, 64, 736, 508})
#define FIGURE_PORTRAIT ((Rect){40, 64, 448, 640})
#define FIGURE_BLEED    16.0f

/* Returns the area enlarged by the margin into which backgrounds may extend. */
Rect figure_frame(Rect area);

typedef struct FigureTerminal FigureTerminal;

typedef struct FigureInput {
    const Model *model; /* positioned at the moment to draw */
    const RunIndex *index;
    const Beats *beats; /* NULL outside a lesson */
    FigureKind kind;
    TraceText rows;     /* the figure's options, one in each row of text, as in a FIGURE record */
    TraceText sentence; /* the beat's sentence with its markup; empty outside a lesson */
    Rect area;
    Moment scene; /* when the script chose this figure */
    Moment begin; /* start of the beat; later changes are highlighted */
    /* End of the beat. A layout may reserve room for events up to this moment, but must not show them early. */
    Moment end;
    uint64_t messages; /* only messages after the record with this number are drawn */
    /* The learner has yet to answer a question: `end` equals `begin`, and nothing may hint at the answer. */
    bool is_question;
    const FigureTerminal *terminal; /* NULL unless the figure is beside the terminal */
    const struct Caption *caption;  /* the text below the figure of a walkthrough; else NULL */
    /* From a copy of the run, or NULL: a request at this moment, and the keys of a migration when it began. */
    const struct RequestPath *request;
    const struct KeyNames *key_names;

    /* The set of hosts that the figure draws. figure_input_prepare sets this field and the following ones. */
    uint64_t actors[BITSET_WORDS_HOSTS];
    uint64_t named[BITSET_WORDS_HOSTS];  /* the hosts that the beat's sentence names */
    uint64_t active[BITSET_WORDS_HOSTS]; /* nodes that take part in the beat's animation */
    bool names_node;
} FigureInput;

/* For a figure outside a lesson: sets `begin`, `end` and `messages` so that it shows the last few seconds before the
 * model's moment. Messages up to record `since` are left out. */
void figure_input_follow(FigureInput *input, uint64_t since);
/* Computes which hosts are drawn, named by the beat's sentence, and active in the beat, at the model's moment. */
void figure_input_prepare(FigureInput *input);
/* Whether the area is upright, so that parts stand below each other. */
bool figure_is_portrait(const FigureInput *input);
/* Whether the area is too narrow for the full layout. A portrait area is narrow too. */
bool figure_is_narrow(const FigureInput *input);
/* Returns the colours of the shards. Up to six shards have a hue each. With more, only the shards with a fault, or with
 * a node that the beat's sentence names, get one. */
ShardPalette figure_palette(const FigureInput *input, ThemeName theme);

typedef struct FigureText {
    char chars[OBJECT_TEXT_SIZE];
} FigureText;

/* Copies the text, and ends it in an ellipsis if it is too long. */
FigureText figure_text(TraceText text);
/* Reads value number `index` of an option, such as "key". Returns false if the option has fewer values. */
bool figure_option(const FigureInput *input, const char *name, uint32_t index, TraceText *value);
/* Whether an option, such as "show" or "hide", lists this word. */
bool figure_lists(const FigureInput *input, const char *name, const char *word);
/* The first value of an option as a number of at most `most`; false if there is none. */
bool figure_number(const FigureInput *input, const char *name, uint32_t most, uint32_t *number);
/* Returns the figure's option `span`, the length of its time axis, or 0 if it is not given. */
SimSpan figure_span(const FigureInput *input);
/* The host that an option of the type "node" names; HOST_NONE if there is none. */
HostId figure_node_option(const FigureInput *input, const char *name);
/* Sets *since to the moment just before the time in the option `since`. Returns false without a valid one. */
bool figure_since(const FigureInput *input, Moment *since);
/* Draws the option `title`, or else `fallback` unless it is NULL. Returns the area below it. */
Rect figure_title(Diagram *diagram, const FigureInput *input, const char *fallback);

/* Whether the figure draws this host. If the script lists no nodes, all nodes are drawn; if it lists no hosts at all,
 * so are all clients. */
bool figure_has_actor(const FigureInput *input, HostId host);
/* Writes at most `most` actors in the script's order; returns how many were written. */
uint32_t figure_actors(const FigureInput *input, HostId *actors, uint32_t most);
bool figure_is_client(const FigureInput *input, HostId host);
bool figure_has_node(const FigureInput *input, uint32_t host); /* an actor that is not a client */
HostId figure_first_client(const FigureInput *input); /* among the actors; HOST_NONE if none */
/* Returns how many requests each simulated request of a client stands for. */
uint32_t figure_client_weight(const FigureInput *input, HostId client);
HostId figure_host_named(const FigureInput *input, TraceText name); /* HOST_NONE: there is none */

/* Whether a node is drawn undimmed: the beat's sentence names it, or names no node, or the beat's events involve it. */
bool figure_in_focus(const FigureInput *input, HostId host);
/* Whether the beat's sentence has this word in `backticks`, alone or in a command. */
bool figure_names(const FigureInput *input, const char *word);

/* The records of a TraceType after record `after`, up to the moment that is drawn. */
Records figure_records(const FigureInput *input, int type, uint64_t after);
/* Whether a record may be drawn: false for those that a lesson hides with backstage(). */
bool figure_shows_record(const FigureInput *input, uint64_t seq);
HostId figure_host_of(const Model *model, NodeId node); /* HOST_NONE if there is no such node */
/* The same, but also HOST_NONE if the host has restarted with another node ID. */
HostId figure_current_host_of(const Model *model, NodeId node);
bool figure_is_voter(const Model *model, HostId host); /* a primary with slots */
NodeLook figure_node_look(const Model *model, HostId host);
/* Sets *look to that of the node with this name. Returns false if there is none. */
bool figure_find_node(const Model *model, TraceText name, NodeLook *look);
ClientLook figure_client_look(const Model *model, HostId host); /* HOST_NONE means the operator */

/* A cue says whether a record gets its own step in the animation of a beat (motion.h). */
typedef enum Cue {
    CUE_NONE,
    CUE_MESSAGE,   /* the record gets an animation step of its own */
    CUE_CHANGE,    /* the record shares an animation step with others of the same virtual time */
    CUE_CONCURRENT /* animated together with a recent record of the same type */
} Cue;

/* Returns whether a record gets a step in the animation, by the rule of most figures: requests and replies of actors
 * and of the operator do, as do changes of their keys, processes and roles, and network faults. */
Cue figure_usual_cue(const FigureInput *input, const TraceRecord *record);

#endif
