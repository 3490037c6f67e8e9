/* panel.h -- This header declares what all panels share, such as the formatting of names and times. */
#ifndef SCENE_PANEL_H
#define SCENE_PANEL_H

#include "viz/scene/scene.h"
#include "viz/ui/hit.h"
#include "viz/ui/rect.h"

#include <stddef.h>

/* Formats a time in seconds: "19.460", or with six decimals "19.460 700". */
void panel_time(SimTime time, uint32_t decimals, char *out, size_t size);
/* Returns true if the view shows the beliefs of one existing node instead of the true state. */
bool panel_is_belief(const Model *model, const UiState *ui);
/* Returns the client whose slot map is shown: the selected one, or else the first that has a map, preferring active
 * clients. Returns HOST_NONE if the view is not set to show a client's map, or if no client has a map. */
HostId panel_client(const Model *model, const UiState *ui);
/* Returns true if the true state is shown, not a node's beliefs or a client's slot map. */
bool panel_is_truth(const Model *model, const UiState *ui);

#define FIGURE_NODES_MAX 12u /* most nodes in the election and gossip figures */
bool panel_has_few_nodes(const Model *model);

/* These functions return or append the names and addresses that the user sees. */
const char *panel_host(const Model *model, HostId host); /* such as "n5"; "none" for HOST_NONE */
void panel_node_name(const Model *model, NodeId node, Text *out); /* such as "n5" or "n5#2" */
void panel_address(const Model *model, HostId host,
                   Text *out); /* appends an address such as "10.0.0.5:6379", if the host has one */
bool panel_is_running(const Model *model, HostId host); /* a frozen process counts as running */
const Belief *panel_belief(const Model *model, HostId host, NodeId node);

#endif
