/* forms.h -- the forms of the election figure that argue about quorums (docs/internals/figures.md).
 *
 * Each returns false, and draws nothing, if the run lacks its nodes or has too many for it. */
#ifndef ELECTION_FORMS_H
#define ELECTION_FORMS_H

#include "viz/figures/election/failover.h"

#define FORM_PITCH_MIN 84.0f /* between the nodes of a row */

/* candidates.c: two replicas of the subject, with the voters between them. */
bool candidates_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* copies.c: the nodes that stored the subject's last write, and those that elected its successor. */
bool copies_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* overlap.c: the voters, with the two quorums that share the fewest of them. With "epochs", the first
 * is the one that elected the subject's successor. */
bool overlap_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* rounds.c: how long candidates and voters wait after an election without a winner. */
bool rounds_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);
/* viewpoint.c: what the observer sees of silent nodes, beside their true state. */
bool viewpoint_draw(Diagram *diagram, const FigureInput *input, const Failover *failover);

/* --- forms.c --- */

void form_node(Diagram *diagram, const FigureInput *input, HostId host, Point center, float size);
const char *form_name(const FigureInput *input, HostId host);
/* Whether the host was a replica of the subject when that fell silent, or is one now if it has not. */
bool form_is_replica(const FigureInput *input, const Failover *failover, HostId host);
/* The last value of a key that a host has stored up to a record; its seq is 0 if there is none. */
TraceRecord form_last_value(const FigureInput *input, TraceText key, HostId host, uint64_t until);
/* A solid frame and a dashed one, with their intersection shaded. One without a width is left out. */
void form_frames(Diagram *diagram, Rect solid, Rect dashed);

#endif
