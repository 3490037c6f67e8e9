/* remarks.h -- A Remark is a short text about a node or a link, such as "disk full". All layouts of the cluster figure
 * take the words for a state from here; they decide only which topics to show, and where. */
#ifndef CLUSTER_REMARKS_H
#define CLUSTER_REMARKS_H

#include "viz/figures/input/input.h"

/* A notice stands on a plate in the text colour, and an alarm on one in the colour of harm. */
typedef enum Tone { TONE_PLAIN, TONE_MINOR, TONE_HARM, TONE_NOTICE, TONE_ALARM } Tone;

typedef struct Remark {
    Tone tone;
    FigureText forms[3]; /* ever shorter wordings; all are empty if there is nothing to say */
} Remark;

typedef struct Remarks {
    Remark items[4]; /* the most important is first */
    uint32_t count;
} Remarks;

/* The topics of remarks on a node, as bits, in the order of their importance. */
enum {
    ABOUT_PROCESS = 2,  /* "down", "frozen" */
    ABOUT_REFUSAL = 4,  /* "refuses writes" */
    ABOUT_OBSTACLE = 8, /* what keeps a running server from serving: "blocked", "out of memory" */
    ABOUT_PAUSE = 16,   /* "pauses writes" */
    ABOUT_MACHINE = 32, /* "disk full", a slowed process or disk, a wrong clock */
    ABOUT_SYNC = 64,    /* "synchronizing" */
    ABOUT_SERVICE = ABOUT_REFUSAL | ABOUT_OBSTACLE | ABOUT_PAUSE
};

static inline bool link_is_degraded(const NetRuleState *rule)
{
    return !rule_cuts(rule) && rule->port == PORT_ANY;
}

Remarks remark_on_node(const FigureInput *input, HostId host, unsigned topics);
/* Returns the role in the header of an open node: "primary" or "replica", or how its process has ended. */
FigureText remark_on_role(const FigureInput *input, NodeLook look);
Remark remark_on_open_slot(OpenSlotState open);
Remark remark_on_link(const NetRuleState *rule);  /* "loss 1%, latency +80 ms" */
void remark_add(Remarks *remarks, Remark remark); /* unless it is empty, or the list is full */
void remark_add_all(Remarks *remarks, Remarks more);
/* Returns the longest form that fits into `width`, or else "". */
const char *remark_fitting(const Diagram *diagram, const Remark *remark, TextStyle style,
                           float width);

/* --- callouts.c --- */

typedef struct DegradedLink {
    NetRuleState rule; /* with only the hosts that the figure draws */
    Rect anchor;
    bool is_marked; /* `anchor` is a symbol on the link, so words next to it need no names */
} DegradedLink;

typedef struct DegradedLinks {
    DegradedLink items[4];
    uint32_t count, omitted;
} DegradedLinks;

/* Finds the slow and lossy links between the figure's hosts. Their anchors are in the middle of the figure. */
DegradedLinks callout_find_links(const FigureInput *input);
void callout_on_links(Diagram *diagram, const FigureInput *input, const DegradedLinks *links);

#endif
