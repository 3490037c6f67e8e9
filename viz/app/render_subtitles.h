/* render_subtitles.h -- the subtitles of a film, as WebVTT. */
#ifndef APP_RENDER_SUBTITLES_H
#define APP_RENDER_SUBTITLES_H

#include "viz/screens/live/lab.h"

/* All zero is empty. */
typedef struct Subtitles {
    Text vtt;
    Text shown;     /* the cue that has not ended yet */
    uint32_t since; /* ms */
} Subtitles;

/* Shows these lines of plain text from a time on. "" shows nothing, and must be the last call. */
void subtitles_show(Subtitles *subtitles, const char *text, uint32_t ms);
void subtitles_deinit(Subtitles *subtitles);
/* Whether a file that begins so may be replaced: an OutputRecognizer (viz/os/output.h). */
bool subtitles_are_own(const char *head);

/* Appends what the lesson screen says now, without its controls. */
void subtitles_of_lesson(LessonScreen *screen, const LabScreen *lab, Text *out);
/* How long a viewer needs for this text. */
uint32_t subtitles_reading_ms(const Text *text);

#endif
