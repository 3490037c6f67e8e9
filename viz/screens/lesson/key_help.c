/* key_help.c -- the keys of lesson mode, as F1 lists them (docs/reference/keys.md). */
#include "viz/screens/lesson/parts.h"

static const KeyHelp rows[] = {
    {"Right, Down, Page Down, Space", "Finish the motion, or go to the next beat"},
    {"Left, Up, Page Up", "Previous beat"},
    {"Home; End", "First beat; end card"},
    {"Return; S", "Replay; replay at quarter speed"},
    {"1 to 9; + and -", "Answer, or pick a move; move a slider"},
    {"W", "In your turn, show a solution"},
    {"A", "Count hands: a number and Return for each choice"},
    {"Click or Tab, then K, R, C, U", "Crash, restart or isolate a node; heal the network"},
    {"V", "The dashboard at this moment, and back"},
    {"B, full stop", "Blank screen"},
    {"L", "All lessons"},
    {"M", "Motion on or off"},
    {"F5, F11; F10", "Full screen; theme"},
    {"F1, Esc", "Close this list"},
};

void key_list_draw(LessonScreen *screen, const KeyHelp *list, size_t count)
{
    Diagram *page = &screen->page;
    for (size_t i = 0; i < count; i++) {
        float y = 100 + 43 * (float)i;
        diagram_label(page, (Point){500, y},
                      (TextStyle){.size = 24, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s",
                      list[i].keys);
        diagram_label(page, (Point){540, y}, (TextStyle){.size = 24, .color = page->colors.text2},
                      "%s", list[i].action);
    }
}

void key_help_draw(LessonScreen *screen)
{
    key_list_draw(screen, rows, ARRAY_LENGTH(rows));
}
