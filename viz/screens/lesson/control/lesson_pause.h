/* lesson_pause.h -- This module pauses a lesson, so that the user can act on its cluster on the run screen
 * (docs/howto/free-play.md).
 *
 * A lesson runs ahead of the beat that is shown. Pausing therefore replays it up to that moment, and the replay becomes
 * the run of the App. The lesson's own run is set aside until the user returns to it. */
#ifndef APP_LESSON_PAUSE_H
#define APP_LESSON_PAUSE_H

#include "viz/app/run.h"

typedef struct LessonRun LessonRun; /* a lesson's own run, kept while the user experiments */

typedef struct LessonPause {
    LessonRun *lesson; /* NULL unless the lesson is paused */
    Source replay;     /* reruns the lesson up to the shown frame once a node is selected */
    Hit pending;       /* the user's action, held until the lesson has been paused */
    Error problem;     /* the reason if the lesson cannot be replayed */
} LessonPause;

/* Whether the user can now interrupt the lesson; never during a learner's task. */
bool lesson_can_pause(const App *app);
/* Pauses the lesson, which may take several frames, and then performs the action on the run screen. */
void lesson_pause_for(App *app, Hit action);
/* Whether a menu is open or an action is pending. The beat's animation then stops, and lesson_pause_work replays. */
bool lesson_pause_is_near(const App *app);
bool lesson_pause_has_work(const App *app);
void lesson_pause_work(App *app);
bool lesson_pause_opens_terminal(const App *app); /* the pending action opens the terminal */
/* Discards the run in which the user has experimented, and restores the lesson's own. */
void lesson_pause_end(App *app);
/* Sets `hosts` to the hosts that the user can select: in a lesson, paused or not, only those of its figure. */
void lesson_pause_hosts(App *app, uint64_t *hosts);

#endif
