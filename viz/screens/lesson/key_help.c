/* key_help.c -- the keys of lesson mode, as F1 lists them (docs/reference/keys.md). */
#include "viz/screens/lesson/parts.h"

#include <ctype.h>

#define HELP_LETTERS 50u

static const KeyHelp rows[] = {
    {"Right, Down, Page Down, Space", "Finish the motion, or go to the next beat"},
    {"Left, Up, Page Up", "Previous beat"},
    {"Home; End", "First beat; end card"},
    {"Return; S; H", "Replay; replay at quarter speed; pause"},
    {"1 to 9; + and -", "Answer, or pick a move; move a slider"},
    {"W", "In your turn, show a solution"},
    {"A", "Count hands: a number and Return for each choice"},
    {"Click, Tab", "Select a node"},
    {NULL, NULL},
    {"T", "Pause the lesson, and open a terminal"},
    {"V", "The dashboard at this moment, and back"},
    {"B, full stop; M", "Blank screen; motion on or off"},
    {"L; N", "All lessons; ask the questions again"},
    {"F5, F11; F10", "Full screen; theme"},
    {"F1, Esc", "Close this list"},
};

static void draw_row(Diagram *page, uint32_t row, KeyHelp help)
{
    float y = 100 + 43 * (float)row;
    diagram_label(page, (Point){500, y},
                  (TextStyle){.size = 24, .weight = WEIGHT_BOLD, .align = ALIGN_RIGHT}, "%s",
                  help.keys);
    diagram_label(page, (Point){540, y}, (TextStyle){.size = 24, .color = page->colors.text2},
                  "%c%s", toupper(help.action[0]), help.action + 1);
}

void key_list_draw(LessonScreen *screen, const KeyHelp *list, size_t count, ActionTargets targets)
{
    ActionHelp actions[USER_ACTION_COUNT];
    uint32_t row = 0, lines = user_action_help(ON_LIVE, targets, HELP_LETTERS, actions);
    for (size_t i = 0; i < count; i++) {
        if (list[i].keys) draw_row(&screen->page, row++, list[i]);
        for (uint32_t k = 0; !list[i].keys && k < lines; k++)
            draw_row(&screen->page, row++, (KeyHelp){actions[k].keys, actions[k].text});
    }
}

void key_help_draw(LessonScreen *screen)
{
    key_list_draw(screen, rows, ARRAY_LENGTH(rows), FOR_HOST);
}
