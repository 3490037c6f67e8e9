/* settings_strip.h -- The settings strip in the header shows the conditions under which a beat holds: the version of
 * the figure's nodes, their settings that differ from its defaults, and their slow links. A trace without SETTINGS
 * records has no strip. */
#ifndef LESSON_SETTINGS_STRIP_H
#define LESSON_SETTINGS_STRIP_H

#include "viz/screens/lesson/screen.h"

typedef struct StripChip {
    FigureText text;
    uint64_t since; /* the record since which the setting has had this value */
    bool is_version;
    bool is_new; /* changed since the previous beat */
} StripChip;

typedef ARRAY_OF(StripChip) StripChips;

/* Fills an empty list with the header's labels for the current beat: server versions, then settings, newest first. */
void settings_strip_read(const LessonScreen *screen, StripChips *chips);
/* Draws the labels of the settings into *room. A last label counts those that do not fit; a click on it shows them. */
void settings_strip_draw(LessonScreen *screen, Rect *room);

#endif
