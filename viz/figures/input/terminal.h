/* terminal.h -- what the figures beside the terminal share (docs/internals/figures.md). */
#ifndef INPUT_TERMINAL_H
#define INPUT_TERMINAL_H

#include "viz/figures/input/subject.h"
#include "viz/model/revealed.h"
#include "viz/terminal/hops.h"

#define FIGURE_POINTED "pointed" /* the name of the ring around a node */

struct FigureTerminal {
    FigureSubject subject;
    TerminalHops command;
    uint32_t shown;           /* of its messages; the layout allows for all */
    HostId pointed;           /* HOST_NONE: no line with a node is pointed at */
    const Revealed *revealed; /* the model is made of this; NULL: it is the truth */
};

/* Requests and replies count as one each, and so does the start of --cluster. */
uint32_t figure_message_count(const TerminalHops *command);

/* The port if all nodes have the same IP address; otherwise as much of the address as fits. */
FigureText figure_address(const Diagram *diagram, const Model *model, HostId host, TextStyle style);
/* Draws it as an object of the host, inverted if that is pointed at. */
void figure_draw_address(Diagram *diagram, const FigureInput *input, HostId host, Point at,
                         TextStyle style);
/* A label of a host on a plate in the colour `style.on`, so that arrows can pass behind it. */
void figure_draw_plate(Diagram *diagram, HostId host, Point at, TextStyle style, const char *text);
/* Adds a ring wherever the pointed node has been drawn. */
void figure_draw_pointed(Diagram *diagram, const FigureInput *input);

#endif
