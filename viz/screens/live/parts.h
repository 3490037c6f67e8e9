/* parts.h -- This header declares the parts of the live screen, and their places in px of the 1280 x 720 layout grid,
 * for the files that draw them. */
#ifndef LIVE_PARTS_H
#define LIVE_PARTS_H

#include "viz/screens/lesson/parts.h"
#include "viz/screens/live/screen.h"

#define LIVE_CARD          ((Rect){750, 68, 490, 484})
#define LIVE_TERMINAL_AREA ((Rect){508, 70, 732, 474})
/* The areas of the diagnosis panel and, below it, the terminal, when both are open. */
#define LIVE_STACKED_CARD     ((Rect){508, 70, 732, 378})
#define LIVE_STACKED_TERMINAL ((Rect){508, 454, 732, 194})

/* Adds the button that opens or closes the terminal to `content`. */
void live_terminal_content(const LiveScreen *live, Content *content);

/* Appends the figure of the cluster at the model's time, or the current frame of the animated transition to it. */
void live_figure_draw(DrawList *list, LiveScreen *live, const MotionSource *source);
/* Appends the live figure, or the animated transition to it, from a FigureInput that the caller has prepared. */
void live_figure_show(DrawList *list, LiveScreen *live, const MotionSource *source,
                      const FigureInput *input);

/* Draws the diagnosis panel: what happens, why, and what would help. */
void live_card_draw(const LiveScreen *live, LessonScreen *lesson);
void live_card_content(const LiveScreen *live, Content *content);

static inline TraceText live_text(const Text *text)
{
    return (TraceText){text_chars(text), text->size};
}

#endif
