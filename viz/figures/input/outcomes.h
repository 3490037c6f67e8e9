/* outcomes.h -- These functions count and draw the results of all client requests: redirects, errors and lost writes.
 * The cluster figure and the slots figure share them. */
#ifndef INPUT_OUTCOMES_H
#define INPUT_OUTCOMES_H

#include "viz/figures/input/input.h"

#define OUTCOMES_HEIGHT     46.0F /* least height for showing recent requests as symbols */
#define OUTCOMES_ASK_HEIGHT 62.0F

typedef struct Outcomes {
    uint64_t redirects, errors; /* the trace does not count the redirects of real clients */
    uint64_t lost; /* acknowledged writes that were lost; 0 if the trace does not say */
} Outcomes;

Outcomes outcomes_since(const FigureInput *input, Moment since);
bool outcomes_exist(const FigureInput *input); /* whether a workload has had a result */
/* Draws the client, a result symbol for each recent quarter of a second, and the totals of the run. Returns the
 * rectangle of the client's screen. */
Rect outcomes_draw(Diagram *diagram, const FigureInput *input, Rect row);
/* Adds to `hosts` the slot owners that answered the latest requests of workloads. Returns the last of them, or
 * HOST_NONE. */
HostId outcomes_find_servers(const FigureInput *input, uint64_t hosts[BITSET_WORDS_HOSTS]);
/* Draws the client's slot map, to the right of a heading `title` px wide. Draws nothing unless there is exactly one
 * client. */
void outcomes_draw_map(Diagram *diagram, const FigureInput *input, Rect row, float title);
/* Draws the last redirect, unless it precedes the last redis-cli --cluster operation or the current goal of a lab. */
void outcomes_draw_redirect(Diagram *diagram, const FigureInput *input, Rect row);
/* Returns the last ASK, or NULL if it precedes the last redis-cli --cluster operation or the current goal of a lab. */
const Redirect *outcomes_last_ask(const FigureInput *input);
/* Draws the request that got the last ASK, and its retry, one in each row. */
void outcomes_draw_ask(Diagram *diagram, const FigureInput *input, Rect room);

#endif
