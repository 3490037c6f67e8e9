/* commands.h -- This module makes the live figure show the terminal's last command, message by message, so that the
 * learner sees which nodes it reaches. */
#ifndef LIVE_COMMANDS_H
#define LIVE_COMMANDS_H

#include "viz/figures/input/terminal.h"
#include "viz/screens/run/live_figure.h"
#include "viz/terminal/reveal.h"

typedef struct LiveCommands {
    FigureTerminal terminal;
    RevealReader reader;
    bool has_lanes;
} LiveCommands;

/* Reads the terminal's last command, and shows its next message once the previous animation has ended. Returns the ms
 * of animation that this needs; 0 if nothing has changed. If `is_animated` is false, shows all messages at once. */
uint32_t live_commands_advance(LiveFigure *figure, const FigureInput *input, bool is_animated);
/* Adds the terminal's last command to the figure's input. If the figure must show only what the learner has discovered,
 * replaces input->model and returns the new model, to be freed with model_seen_destroy; otherwise returns NULL. */
Model *live_commands_apply(LiveFigure *figure, FigureInput *input);

#endif
