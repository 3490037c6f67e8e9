/* terminal.h -- This module holds what the figures beside the terminal share: the last typed command, the addresses of
 * nodes, and the highlight of the node whose line the user points at. */
#ifndef INPUT_TERMINAL_H
#define INPUT_TERMINAL_H

#include "viz/figures/input/subject.h"
#include "viz/model/revealed.h"
#include "viz/terminal/hops.h"

#define FIGURE_POINTED "pointed" /* object name of the ring around a pointed-at node */

struct FigureTerminal {
    FigureSubject subject;
    TerminalHops command;
    uint32_t shown; /* how many messages of the last typed command the animation has reached */
    HostId pointed; /* the node in the terminal line that the user points at, or HOST_NONE */
    /* What the terminal's replies have revealed about the cluster, if the figure must show no more; otherwise NULL. */
    const Revealed *revealed;
};

/* Counts the messages of a command: one for each request and each reply, or one for a run of --cluster. */
uint32_t figure_message_count(const TerminalHops *command);

/* Returns a short address of the host: its port if all nodes have the same IP address, else as much as fits. */
FigureText figure_address(const Diagram *diagram, const Model *model, HostId host, TextStyle style);
/* Draws the host's short address, in inverted colours if the user points at that host in the terminal. */
void figure_draw_address(Diagram *diagram, const FigureInput *input, HostId host, Point at,
                         TextStyle style);
/* Draws a label of a host on an opaque background in the colour `style.on`, so that arrows can pass behind it. */
void figure_draw_plate(Diagram *diagram, HostId host, Point at, TextStyle style, const char *text);
/* Draws a ring around each occurrence of the node that the user points at. */
void figure_draw_pointed(Diagram *diagram, const FigureInput *input);

#endif
