/* procedure.c -- what the buttons of an operation in steps do, by mouse or by the keys 1 to 3: the operator
 * stops, is killed or goes on by a line of Lua, as a script would say it; a node dies by a command. */
#include "viz/app/app.h"

#include "viz/app/actions.h"
#include "viz/scene/procedure.h"

static void tell_operator(App *app, const char *method)
{
    Text line = {0};
    if (!hand_stand_here(app)) return;
    script_operation_lua(app->source.script, method, &line);
    hand_do(app, text_chars(&line));
    text_deinit(&line);
}

static void press(App *app, const ProcedureButton *button)
{
    switch (button->act) {
    case PROCEDURE_STOP: tell_operator(app, "stop_after_step"); break;
    case PROCEDURE_GO: tell_operator(app, "go"); break;
    case PROCEDURE_KILL: tell_operator(app, "kill"); break;
    case PROCEDURE_AGAIN: tell_operator(app, "again"); break;
    case PROCEDURE_KILL_NODE: fault_process(app, CMD_KILL, button->host); break;
    case PROCEDURE_START_NODE: fault_process(app, CMD_START, button->host); break;
    }
}

bool procedure_press(App *app, int number)
{
    ProcedureButton buttons[PROCEDURE_BUTTONS];
    Layout layout = app_layout(app);
    uint32_t count = procedure_buttons(&app->model, &app->ui, &layout, buttons);
    if (count == 0) return false;
    if (number >= 1 && (uint32_t)number <= count) press(app, &buttons[number - 1]);
    return true;
}
