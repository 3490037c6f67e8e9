/* panel.h -- what the panels share: the Ui they draw with, names and times as words. */
#ifndef SCENE_PANEL_H
#define SCENE_PANEL_H

#include "viz/scene/scene.h"
#include "viz/ui/meter.h"
#include "viz/ui/ui.h"

#include <stddef.h>

/* A Ui for drawing only: nothing can be clicked through it. The projector's type scale is for
 * windows in the small form that are also enlarged; at scale 1 its letters would be too small. */
Ui panel_ui(DrawList *list, const UiState *ui, const TextMetrics *metrics);

typedef struct Scene { /* what every panel needs */
    Ui draw;           /* where to draw, what can be hit */
    const Model *model;
    const UiState *ui;
    const char *reason; /* why a node is shown that nobody selected; NULL */
} Scene;

/* Everything for drawing in the state's theme and type; `hits` may be NULL. */
Ui panel_ui_with_hits(DrawList *list, HitList *hits, const UiState *ui, const TextMetrics *metrics);

/* "19.460", "19.460 700" with six decimals. */
void panel_time(SimTime time, uint32_t decimals, char *out, size_t size);
/* "×1", "×10", "×1/1000". */
void panel_speed(int64_t permille, char *out, size_t size);
/* A voter in the election under way: for the candidate, not yet, or lost to it (it voted for another
 * in this epoch, or does not run). */
VoterState panel_vote(const Model *model, HostId voter);
/* "2 granted, 2 needed"; when enough are granted but have not arrived, "2 granted, 1 received". */
void panel_vote_count(const Model *model, char *out, size_t size);
/* True when the picture shows one node's beliefs: the lens is on a node that exists. */
bool panel_is_belief(const Model *model, const UiState *ui);
/* The client whose own slot map the picture shows: the selected one, else the first that works and has a
 * map; HOST_NONE: the lens is elsewhere, or no client has one. */
HostId panel_client(const Model *model, const UiState *ui);
bool panel_is_truth(const Model *model, const UiState *ui); /* neither of these */

#define FIGURE_NODES_MAX 12u /* for the figures of elections and gossip */
bool panel_has_few_nodes(const Model *model);

/* Names for people. */
const char *panel_host(const Model *model, HostId host);          /* "n5"; "none" for HOST_NONE */
void panel_node_name(const Model *model, NodeId node, Text *out); /* "n5", "n5#2" */
void panel_address(const Model *model, HostId host,
                   Text *out); /* "10.0.0.5:6379"; "" if it has none */
/* "every slot is served", or what prevents that: "n1 has paused its clients". */
void panel_append_service(const Model *model, Text *out);
HostId panel_node_host(const Model *model, NodeId node); /* where it was born */
bool panel_is_running(const Model *model, HostId host);  /* or frozen: has beliefs */
const Belief *panel_belief(const Model *model, HostId host, NodeId node);

#endif
