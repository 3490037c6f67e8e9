/* vantage.h -- what clients get, as a line above a slot bar: "shop  slots: 84% served  16% waiting".
 *
 * Clients that get the same for every slot share a *vantage*. */
#ifndef CLUSTER_VANTAGE_H
#define CLUSTER_VANTAGE_H

#include "sim/analysis/facts/availability.h"
#include "viz/figures/input/input.h"

#define VANTAGE_NAMES 4U

typedef struct Vantage {
    Availability service;
    uint64_t signature; /* of the slot map and the network rules of its last client */
    ClientLook clients[VANTAGE_NAMES];
    uint32_t client_count; /* 0: a client would get this */
    bool has_waiting;      /* a request of one of them is overdue */
} Vantage;

typedef ARRAY_OF(Vantage) Vantages; /* the worst is first */

/* Adds a client, or only the place of a node. HOST_NONE is a place outside all cuts. */
void vantages_add(Vantages *all, const FigureInput *input, HostId from, HostId observer);
void vantages_add_real(Vantages *all, const FigureInput *input, HostId observer);
/* Keeps the worst ones, and returns the number of clients of the others. */
uint32_t vantages_keep(Vantages *all, uint32_t count);
void vantages_deinit(Vantages *all);

/* Draws the longest form that fits at the right of `row`, and returns its left edge. `others` clients get something
 * better, and are not drawn. */
float vantage_draw(Diagram *diagram, const FigureInput *input, const Vantage *vantage,
                   uint32_t others, Rect row);
/* The same for the worst of all clients of the cluster that the model shows. */
float vantage_draw_worst(Diagram *diagram, const FigureInput *input, Rect row);

bool cluster_client_has_stopped(const FigureInput *input, HostId client);
/* The node that has answered the client last, or else one in its slot map; HOST_NONE. */
HostId cluster_client_contact(const FigureInput *input, HostId client);

#endif
