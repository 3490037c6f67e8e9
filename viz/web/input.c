/* input.c -- passes a page's keys and pointer events to the shell, and lists the keys for viz/web/player/keys.ts. */
#include "viz/web/web.h"

/* The bits of page_input's `flags`, as in viz/web/player/input.ts. */
enum { FLAG_REPEAT = 1, FLAG_DRAG = 2, FLAG_POSITIONAL = 4 };

/* The browser moves the focus, fills the screen and closes the page. A page has a show of hands only in a lesson. */
static bool is_for_window(uint32_t action)
{
    return action == SHELL_FOCUS || action == RUN_SELECT_NEXT || action == SHELL_FULL_SCREEN ||
           action == SHELL_QUIT ||
           (action == LESSON_HANDS && !app_shows(web_app(), &lesson_screen_kind));
}

/* Whether the C code is editing a note or the filter of the Events tab. */
EXPORT bool page_edits_text(void)
{
    return web_app()->ui.remark || web_app()->tabs.ui.events.has_focus;
}

/* Whether the C code takes every key: for such a text, or for a screen that it draws as in the window. */
EXPORT bool page_is_typing(void)
{
    return page_edits_text() || web_draws_screen();
}

static bool is_for_browser(const Input *input)
{
    uint32_t key = binding_key(input);
    Binding binding;
    if (key == KEY_NONE || page_is_typing()) return false;
    if (binding_find(shell_top(web_app()->shell).kind->keys, key, &binding) ||
        binding_find((const Binding *[]){shell_keys, NULL}, key, &binding))
        return is_for_window(binding.action);
    return (key & KEY_CTRL) != 0;
}

/* Returns false if the event is left to the browser. `text` is what was typed or pasted. */
EXPORT bool page_input(int kind, uint32_t key, uint32_t modifiers, uint32_t buttons, uint32_t flags,
                       float x, float y, float by_x, float by_y, float from_x, float from_y,
                       const char *text)
{
    Shell *shell = web_app()->shell;
    Input input = {.kind = (InputKind)kind,
                   .key = key,
                   .modifiers = modifiers,
                   .button = BUTTON_LEFT,
                   .buttons = buttons,
                   .clicks = 1,
                   .is_repeat = (flags & FLAG_REPEAT) != 0,
                   .is_positional = (flags & FLAG_POSITIONAL) != 0,
                   .is_drag = (flags & FLAG_DRAG) != 0,
                   .at = {x, y},
                   .by = {by_x, by_y},
                   .from = {from_x, from_y},
                   .pasted = text};
    if (kind == INPUT_TEXT) snprintf(input.text, sizeof(input.text), "%s", text);
    if (shell->stack.count == 0 || is_for_browser(&input)) return false;
    app_input(web_app(), &input);
    return true;
}

/* Performs the action of a control that the page shows as HTML. Action 0, or a menu's own button, closes the menu. */
EXPORT void page_activate(int action, int argument)
{
    App *app = web_app();
    bool closes = action == 0 || (action == RUN_MENU && argument == (int)app->menu.kind);
    if (closes && menu_is_open(app)) action = SHELL_BACK;
    if (action == WEB_TO_FOLDER) web_return_to_folder();
    else if (action != 0 && app->shell->stack.count > 0)
        shell_act(app->shell, (Hit){.action = (uint32_t)action, .argument = argument});
}

/* Whether the user has blanked the screen, until the next key. */
EXPORT bool page_is_blank(void)
{
    return web_app()->shell->is_blank;
}

/* --- the list of keys --- */

/* Returns true once after the user has asked for the list, which the page then shows in place of the shell. */
EXPORT bool page_wants_keys(void)
{
    bool wants = web_app()->shell->shows_keys;
    web_app()->shell->shows_keys = false;
    return wants;
}

static void add_keys(cJSON *rows, const Binding *table)
{
    for (const Binding *row = table; row->action; row++) {
        if (row->keys[0] == KEY_NONE || is_for_window(row->action)) continue;
        Text keys = {0};
        binding_append_keys(row, &keys);
        cJSON_AddItemToArray(
            rows, cJSON_CreateStringArray((const char *[]){text_chars(&keys), row->help}, 2));
        text_deinit(&keys);
    }
}

/* Returns JSON with the `title` of the top screen, and `rows` that each have some keys and their meaning. */
EXPORT const char *page_keys(void)
{
    const ScreenKind *kind = shell_top(web_app()->shell).kind;
    cJSON *json = cJSON_CreateObject(), *rows = cJSON_AddArrayToObject(json, "rows");
    cJSON_AddStringToObject(json, "title", kind->title);
    for (const Binding *const *table = kind->keys; *table; table++) add_keys(rows, *table);
    add_keys(rows, shell_keys);
    return web_json(json);
}
