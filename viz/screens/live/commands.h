/* commands.h -- This module makes the live figure show the terminal's last command, message by message, so that the
 * learner sees which nodes it reaches. */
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
/* Adds the command to a prepared input. If that replaces the input's model, returns the new one, which the caller must
 * free with model_seen_destroy; otherwise NULL. */
Model *live_commands_apply(LiveFigure *figure, FigureInput *input);

#endif
