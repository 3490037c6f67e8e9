/* parts.h -- This header declares the parts of the live screen, and their places in px of the grid, for the files that
 * draw them. */
#ifndef LIVE_PARTS_H
#define LIVE_PARTS_H

#include "viz/screens/lesson/parts.h"
#include "viz/screens/live/screen.h"

#define LIVE_CARD          ((Rect){750, 68, 490, 484})
#define LIVE_TERMINAL_AREA ((Rect){508, 70, 732, 474})
/* The places of the card and the terminal when both are open: the card is above. */
#define LIVE_STACKED_CARD     ((Rect){508, 70, 732, 378})
#define LIVE_STACKED_TERMINAL ((Rect){508, 454, 732, 194})

/* screen.c: adds the button that opens or closes the terminal. */
void live_terminal_content(const LiveScreen *live, Content *content);

/* figure.c: appends the still of the model's moment, or the transition to it. */
void live_figure_draw(DrawList *list, LiveScreen *live, const MotionSource *source);
/* Like live_figure_draw, for an input that the caller has prepared. */
void live_figure_show(DrawList *list, LiveScreen *live, const MotionSource *source,
                      const FigureInput *input);

/* card.c */
void live_card_draw(const LiveScreen *live, LessonScreen *lesson);
void live_card_content(const LiveScreen *live, Content *content);

static inline TraceText live_text(const Text *text)
{
    return (TraceText){text_chars(text), text->size};
}

#endif
