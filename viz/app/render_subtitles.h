/* render_subtitles.h -- This module writes the subtitles of a film as WebVTT, and estimates their reading time, which
 * sets the pace of the film. */
#ifndef APP_RENDER_SUBTITLES_H
#define APP_RENDER_SUBTITLES_H

#include "viz/screens/run/lab.h"

/* The subtitles written so far. A zeroed struct is valid and empty. */
typedef struct Subtitles {
    Text vtt;
    Text shown;     /* the text of the subtitle that has not ended yet */
    uint32_t since; /* when the subtitle `shown` began, in ms */
} Subtitles;

/* Makes `text` the subtitle from time `ms` on; "" shows none. End with a call with "", to write the last subtitle. */
void subtitles_show(Subtitles *subtitles, const char *text, uint32_t ms);
void subtitles_deinit(Subtitles *subtitles);
/* Does a file that begins with `head` come from Slotscope, so that it may be overwritten (viz/os/output.h)? */
bool subtitles_are_own(const char *head);

/* Appends what the lesson screen says now, without its controls. */
void subtitles_of_lesson(LessonScreen *screen, const LabScreen *lab, Text *out);
/* Returns the time that a viewer needs to read this text. */
uint32_t subtitles_reading_ms(const Text *text);

#endif
