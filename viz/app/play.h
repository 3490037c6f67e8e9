/* play.h -- These functions connect the screens of a run to the wall clock, and set the moment that is shown. */
#ifndef APP_PLAY_H
#define APP_PLAY_H

#include "sim/base/time.h"
#include "viz/app/shell/shell.h"

typedef struct App App;

void play_jump(App *app, SimTime time);      /* shows `time` at once, or the last simulated one */
void play_pause(App *app);                   /* toggles between pause and playback */
void wall_start(Wall *wall, const App *app); /* starts measuring wall time from now */
/* Call between two frames: advances the App's screen by the wall time since the last call. */
void play_turn(App *app, Wall *wall);
bool play_is_busy(App *app); /* frames or work are due without any input */

#endif
