/* forms.h -- These are the alternative forms of the election figure, each of which illustrates one argument about
 * quorums. The *subject* is the primary that has failed.
 *
 * Each returns false and draws nothing if the run lacks the nodes that the form needs, or has too many. */
#ifndef ELECTION_FORMS_H
#define ELECTION_FORMS_H

#include "viz/figures/election/failover.h"

#define FORM_PITCH_MIN 84.0f /* least distance between the centres of two nodes in a row */

/* Draws two replicas of the failed primary that compete for votes, with the voters between them. */
bool candidates_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* Draws the nodes that stored the failed primary's last write, and those that elected its successor. */
bool copies_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* Draws the voters, with frames around two quorums that overlap as little as possible. With the option show = "epochs",
 * the first quorum is the one that elected the failed primary's successor. */
bool overlap_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* Draws how long candidates and voters wait after an election without a winner. */
bool rounds_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* Draws what one node can observe of the nodes that do not answer it, beside their true state. */
bool viewpoint_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);

/* --- forms.c --- */

void form_node(Diagram *diagram, const FigureInput *input, HostId host, Point center, float size);
const char *form_name(const FigureInput *input, HostId host);
/* Whether the host was a replica of the failed primary when that fell silent or, if it never did, is one now. */
bool form_is_replica(const FigureInput *input, const Failover *failover, HostId host);
/* Returns the last KEY_CHANGED record up to `until` in which the host stored the key; its seq is 0 if there is none. */
TraceRecord form_last_value(const FigureInput *input, TraceText key, HostId host, uint64_t until);
/* Draws a solid frame and a dashed frame, and shades their intersection. A frame of width 0 is left out. */
void form_frames(Diagram *diagram, Rect solid, Rect dashed);

#endif
