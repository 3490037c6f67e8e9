/* commands.h -- what the figure shows of the terminal: the last command, message by message. */
#ifndef LIVE_COMMANDS_H
#define LIVE_COMMANDS_H

#include "viz/figures/input/terminal.h"
#include "viz/screens/live/screen.h"
#include "viz/terminal/reveal.h"

typedef struct LiveCommands {
    FigureTerminal terminal;
    RevealReader reader;
    bool has_lanes;
} LiveCommands;

/* Reads the last command, and shows its next message once the transition has ended. Returns the length of the
 * transition that this needs; 0 if nothing has changed. `is_animated` false shows all messages at once. */
uint32_t live_commands_advance(LiveFigure *figure, const FigureInput *input, bool is_animated);
/* Adapts a prepared input. If that then has another model, it is returned for model_seen_destroy. */
Model *live_commands_apply(LiveFigure *figure, FigureInput *input);

#endif
