/* key_help.c -- the keys of lesson mode, as F1 lists them (docs/reference/keys.md). */
#include "viz/screens/lesson/parts.h"

static const struct {
    const char *keys, *action;
} rows[] = {
    {"Right, Down, Page Down, Space", "Finish the motion, or go to the next beat"},
    {"Left, Up, Page Up", "Previous beat"},
    {"Home; End", "First beat; end card"},
    {"Return; S", "Replay; replay at quarter speed"},
    {"1 to 9; + and -", "Answer, or pick a move; move a slider"},
    {"W", "In your turn, show a solution"},
    {"A", "Count hands: a number and Return for each choice"},
    {"V", "The dashboard at this moment, and back"},
    {"B, full stop", "Blank screen"},
    {"L", "All lessons"},
    {"M", "Motion on or off"},
    {"F5, F11; F10", "Full screen; theme"},
    {"F1, Esc", "Close this list"},
};

void key_help_draw(LessonScreen *screen)
{
    Diagram *page = &screen->page;
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        float y = 104 + 44 * (float)i;
        diagram_label(page, (Point){500, y},
                      (TextStyle){.size = 24, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s",
                      rows[i].keys);
        diagram_label(page, (Point){540, y}, (TextStyle){.size = 24, .color = page->colors.text2},
                      "%s", rows[i].action);
    }
}
