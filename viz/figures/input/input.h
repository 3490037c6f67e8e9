/* input.h -- everything that a figure is drawn from (docs/internals/figures.md). */
#ifndef INPUT_INPUT_H
#define INPUT_INPUT_H

#include "viz/figures/diagram/vocabulary.h"
#include "viz/scene/beats.h"

/* Simplified: the default of cluster-blacklist-ttl, which the trace does not record (protocol.md §4.6). */
#define FORGET_SPAN ((SimSpan)60 * SIM_SEC)

/* The room of a figure in a lesson; beside a card or a column of text; and on an upright phone or
 * tablet. Backgrounds may extend FIGURE_BLEED further at each side. */
#define FIGURE_AREA     ((Rect){40, 64, 1200, 484})
#define FIGURE_NARROW   ((Rect){40, 64, 736, 508})
#define FIGURE_PORTRAIT ((Rect){40, 64, 448, 640})
#define FIGURE_BLEED    16.0f

/* An area with all that may be drawn around it. */
Rect figure_frame(Rect area);

typedef struct FigureTerminal FigureTerminal; /* terminal.h */

typedef struct FigureInput {
    const Model *model; /* at the moment to draw */
    const RunIndex *index;
    const Beats *beats; /* NULL outside a lesson */
    FigureKind kind;
    TraceText rows;     /* the options, as in a FIGURE record */
    TraceText sentence; /* with its markup; empty outside a lesson */
    Rect area;
    Moment scene; /* when the figure was chosen */
    Moment begin; /* of the beat: what has changed since is highlighted */
    Moment
        end; /* of the beat. A layout may allow for what comes until then, but must not show it. */
    uint64_t messages; /* messages after this record are drawn */
    bool is_question;  /* it is open: `end` is `begin`, and nothing may hint at the answer */
    const FigureTerminal *terminal; /* NULL unless the figure stands beside one */

    /* Set by figure_input_prepare. */
    uint64_t actors[BITSET_WORDS_HOSTS];
    uint64_t named[BITSET_WORDS_HOSTS];  /* by the sentence */
    uint64_t active[BITSET_WORDS_HOSTS]; /* nodes that take part in the motion */
    bool names_node;
} FigureInput;

/* Outside a beat: sets `begin`, `end` and `messages` to the last moments of the model. Messages up
 * to record `since` are left out. */
void figure_input_follow(FigureInput *input, uint64_t since);
/* Completes the input for the moment of its model. */
void figure_input_prepare(FigureInput *input);
/* Whether the area is upright, so that parts stand below each other. */
bool figure_is_portrait(const FigureInput *input);
/* Whether the area is too narrow for the full layout. A portrait area is narrow too. */
bool figure_is_narrow(const FigureInput *input);
/* Up to six shards have a hue each; beyond that, those in trouble and those of named nodes. */
ShardPalette figure_palette(const FigureInput *input, ThemeName theme);

typedef struct FigureText {
    char chars[OBJECT_TEXT_SIZE];
} FigureText;

FigureText figure_text(TraceText text); /* cut between two characters if it is too long */
/* Value number `index` of an option, such as "key"; false if there are fewer. */
bool figure_option(const FigureInput *input, const char *name, uint32_t index, TraceText *value);
/* Whether an option, such as "show" or "hide", lists this word. */
bool figure_lists(const FigureInput *input, const char *name, const char *word);
/* The first value of an option as a number of at most `most`; false if there is none. */
bool figure_number(const FigureInput *input, const char *name, uint32_t most, uint32_t *number);
/* The option `span`; 0 without it. */
SimSpan figure_span(const FigureInput *input);
/* The host that an option of the type "node" names; HOST_NONE if there is none. */
HostId figure_node_option(const FigureInput *input, const char *name);
/* The moment just before the time of the option `since`; false without it. */
bool figure_since(const FigureInput *input, Moment *since);
/* Draws the option `title`, or else `fallback` unless it is NULL. Returns the area below it. */
Rect figure_title(Diagram *diagram, const FigureInput *input, const char *fallback);

/* Whether the figure draws this host. If it names no nodes it draws all, and if it names nothing,
 * all clients too. */
bool figure_has_actor(const FigureInput *input, HostId host);
/* Writes at most `most` actors in the script's order; returns how many were written. */
uint32_t figure_actors(const FigureInput *input, HostId *actors, uint32_t most);
bool figure_is_client(const FigureInput *input, HostId host);
HostId figure_host_named(const FigureInput *input, TraceText name); /* HOST_NONE: there is none */

/* A node is in focus if the sentence names it, names no node at all, or the motion involves it. */
bool figure_in_focus(const FigureInput *input, HostId host);
/* Whether the sentence has this word in `backticks`, alone or in a command. */
bool figure_names(const FigureInput *input, const char *word);

/* The records of a TraceType after record `after`, up to the moment that is drawn. */
Records figure_records(const FigureInput *input, int type, uint64_t after);
/* False for a record of a lesson's backstage. */
bool figure_shows_record(const FigureInput *input, uint64_t seq);
HostId figure_host_of(const Model *model, NodeId node); /* HOST_NONE if there is no such node */
bool figure_is_voter(const Model *model, HostId host);  /* a primary with slots */
NodeLook figure_node_look(const Model *model, HostId host);
bool figure_find_node(const Model *model, TraceText name,
                      NodeLook *look);                          /* false: there is none */
ClientLook figure_client_look(const Model *model, HostId host); /* HOST_NONE: the operator */

/* What a record means for the motion of a figure. */
typedef enum Cue {
    CUE_NONE,
    CUE_MESSAGE,   /* gets a step of its own */
    CUE_CHANGE,    /* joins a step of the same virtual instant */
    CUE_CONCURRENT /* joins a step that a record of its type has begun just before */
} Cue;

/* The cues that most figures have: requests and replies of actors and of the operator, changes of
 * their keys, processes and roles, and network faults. */
Cue figure_usual_cue(const FigureInput *input, const TraceRecord *record);

#endif
