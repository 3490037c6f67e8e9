/* outcomes.h -- what the requests of all clients have got. */
#ifndef INPUT_OUTCOMES_H
#define INPUT_OUTCOMES_H

#include "viz/figures/input/input.h"

#define OUTCOMES_HEIGHT     46.0F /* a lower row has no marks */
#define OUTCOMES_ASK_HEIGHT 62.0F

typedef struct Outcomes {
    uint64_t redirects, errors; /* the trace does not count the redirects of real clients */
    uint64_t lost;              /* acknowledged writes; 0 if the trace has no observations */
} Outcomes;

Outcomes outcomes_since(const FigureInput *input, Moment since);
bool outcomes_exist(const FigureInput *input); /* whether a workload has had a result */
/* The client, a mark for each of the last quarters of a second, and the counts of the whole run. Returns the
 * screen of the client. */
Rect outcomes_draw(Diagram *diagram, const FigureInput *input, Rect row);
/* Adds the owners of slots that have answered the latest requests of workloads. Returns the last one, or HOST_NONE. */
HostId outcomes_find_servers(const FigureInput *input, uint64_t hosts[BITSET_WORDS_HOSTS]);
/* The slot map of the client, if there is only one, after a title of this width. */
void outcomes_draw_map(Diagram *diagram, const FigureInput *input, Rect row, float title);
/* The last redirect since the last operation began, unless that was before the goal of a lab. */
void outcomes_draw_redirect(Diagram *diagram, const FigureInput *input, Rect row);
/* The last ASK of the same period, or NULL; and its two hops, one in each row. */
const Redirect *outcomes_last_ask(const FigureInput *input);
void outcomes_draw_ask(Diagram *diagram, const FigureInput *input, Rect room);

#endif
