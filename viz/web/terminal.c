/* terminal.c -- the terminal in a browser, for viz/web/player/terminal*.ts. The browser manages the input field and the
 * text selection. Wherever a function has a parameter `before`, it is the field's text before the cursor. */
#include "viz/web/web.h"

#include "viz/screens/run/control/lab.h"
#include "viz/screens/run/control/terminal_state.h"
#include "viz/figures/input/badge.h"
#include "viz/terminal/complete.h"

static TerminalModel *terminal(void)
{
    return app_terminal_model(web_app());
}

/* Empties and returns the static buffer in which the exported functions return text to JavaScript. */
static Text *empty_result(void)
{
    static Text result;
    text_clear(&result);
    return &result;
}

/* --- output --- */

static void add_slice(cJSON *object, const char *name, const char *chars, uint32_t size)
{
    Text text = {0};
    text_append(&text, "%.*s", (int)size, chars);
    cJSON_AddStringToObject(object, name, text_chars(&text));
    text_deinit(&text);
}

static void add_badge(cJSON *object, TerminalBadge badge)
{
    const App *app = web_app();
    if (badge.host >= app->model.hosts.count) return;
    NodeLook look = figure_badge_look(&app->model, badge);
    cJSON *json = cJSON_AddObjectToObject(object, "badge");
    cJSON_AddNumberToObject(json, "host", badge.host);
    cJSON_AddStringToObject(json, "text", look.name);
    web_add_glyph(json, look, &app->lesson.screen.surface.page.palette);
}

/* Adds a JSON array `name` with the styled pieces of the displayed text from byte `from` up to `to`. */
static void add_spans(cJSON *object, const char *name, const StyledText *text, uint32_t from,
                      uint32_t to)
{
    static const char *const styles[] = {
        [TERMINAL_OUTPUT] = "output", [TERMINAL_PROMPT] = "prompt",   [TERMINAL_INPUT] = "input",
        [TERMINAL_ERROR] = "error",   [TERMINAL_SUCCESS] = "success", [TERMINAL_NOTE] = "note",
        [TERMINAL_ESCAPE] = "escape", [TERMINAL_PROSE] = "prose",     [TERMINAL_BADGE] = "badge"};
    cJSON *list = cJSON_AddArrayToObject(object, name);
    for (uint32_t i = 0; i < text->spans.count; i++) {
        const TerminalSpan *span = &text->spans.items[i];
        uint32_t first = span->first > from ? span->first : from;
        uint32_t end = span->first + span->size < to ? span->first + span->size : to;
        if (first >= end) continue;
        cJSON *json = cJSON_CreateObject();
        cJSON_AddStringToObject(json, "style", styles[span->style]);
        add_slice(json, "text", text_chars(&text->shown) + first, end - first);
        if (span->style == TERMINAL_BADGE) add_badge(json, span->badge);
        cJSON_AddItemToArray(list, json);
    }
}

EXPORT const char *page_terminal_rows(uint32_t first, uint32_t end)
{
    static const char *const kinds[] = {
        [TERMINAL_ROW_OUTPUT] = "output", [TERMINAL_ROW_INPUT] = "input",
        [TERMINAL_ROW_ACTION] = "action", [TERMINAL_ROW_SCRIPT] = "script",
        [TERMINAL_ROW_FOLDED] = "folded", [TERMINAL_ROW_UNFOLDED] = "unfolded"};
    const TerminalModel *model = terminal();
    uint32_t count = terminal_status(model).row_count;
    TerminalRow row = {0};
    cJSON *rows = cJSON_CreateArray();
    for (uint32_t i = first; i < end && i < count; i++) {
        cJSON *json = cJSON_CreateObject();
        terminal_row(model, i, &row);
        cJSON_AddNumberToObject(json, "id", row.id);
        cJSON_AddStringToObject(json, "kind", kinds[row.kind]);
        add_spans(json, "spans", &row.text, 0, row.wrap_at > 0 ? row.wrap_at : UINT32_MAX);
        if (row.wrap_at > 0) add_spans(json, "tail", &row.text, row.wrap_at, UINT32_MAX);
        add_badge(json, row.badge);
        cJSON_AddItemToArray(rows, json);
    }
    terminal_text_deinit(&row.text);
    return web_json(rows);
}

static void add_explanation(cJSON *json, const TerminalModel *model, uint32_t row)
{
    TerminalExplanation explanation = {0};
    bool exists = terminal_explain(model, row, &explanation);
    cJSON_AddNumberToObject(json, "explained", exists ? (double)row : -1);
    add_spans(json, "explanation", &explanation.text, 0, exists ? UINT32_MAX : 0);
    terminal_text_deinit(&explanation.text);
}

/* Returns the terminal's state as JSON, without the rows. A request for the focus, and any text prepared for the input
 * field, are reported only once and then cleared, because the browser manages both. */
EXPORT const char *page_terminal(void)
{
    App *app = web_app();
    const TerminalModel *model = terminal();
    TerminalStatus status = app_terminal_status(app);
    uint32_t pointed = app_terminal_pointed_row(app);
    cJSON *json = cJSON_CreateObject();
    cJSON_AddNumberToObject(json, "revision", status.revision);
    cJSON_AddNumberToObject(json, "rowCount", status.row_count);
    cJSON_AddNumberToObject(json, "inputMax", APP_TERMINAL_TEXT_MAX);
    cJSON_AddBoolToObject(json, "isPointing", pointed != TERMINAL_NO_ROW);
    cJSON_AddBoolToObject(json, "isRunning", status.is_running);
    cJSON_AddBoolToObject(json, "isFromServer", status.hops->count > 0);
    cJSON_AddBoolToObject(json, "isInShell", status.context == TERMINAL_IN_SHELL);
    cJSON_AddBoolToObject(json, "isQuestion", status.context == TERMINAL_IN_QUESTION);
    cJSON_AddBoolToObject(json, "showsFull", app_terminal_options(app)->shows_full);
    cJSON_AddBoolToObject(json, "wantsFocus", app_terminal_has_focus(app));
    cJSON_AddStringToObject(json, "prompt", status.prompt);
    cJSON_AddStringToObject(json, "shortPrompt", status.short_prompt);
    cJSON_AddStringToObject(json, "pending", app_terminal_pending(app));
    cJSON_AddStringToObject(json, "notice", app_terminal_notice(app));
    add_explanation(json, model, pointed == TERMINAL_NO_ROW ? status.current_row : pointed);
    cJSON_AddStringToObject(json, "line", app->terminal->line.chars);
    edit_set(&app->terminal->line, "");
    if (app_terminal_has_focus(app)) app_terminal_focus(app, false);
    return web_json(json);
}

EXPORT void page_terminal_show_script(bool shows_script)
{
    app_terminal_options(web_app())->shows_script = shows_script;
}

EXPORT void page_terminal_toggle_full(void)
{
    TerminalOptions *options = app_terminal_options(web_app());
    options->shows_full = !options->shows_full;
    web_app()->dirty = true;
}

EXPORT bool page_terminal_toggle_fold(uint32_t row)
{
    web_app()->dirty = true;
    return terminal_toggle_fold(terminal(), row);
}

/* Sets the row that the user points at, or -1 for none. */
EXPORT void page_terminal_point(uint32_t row)
{
    app_terminal_point(web_app(), row);
    web_app()->dirty = true;
}

EXPORT const char *page_terminal_copy(uint32_t from_row, uint32_t from_byte, uint32_t to_row,
                                      uint32_t to_byte)
{
    Text *text = empty_result();
    terminal_copy(terminal(), (TerminalPosition){from_row, from_byte},
                  (TerminalPosition){to_row, to_byte}, text);
    return text_chars(text);
}

/* --- input --- */

/* Submits a command line. It first opens the terminal if needed, since the playground always shows a prompt. */
EXPORT bool page_terminal_submit(const char *text)
{
    App *app = web_app();
    app->dirty = true;
    if (!app_terminal_is_open(app)) app_terminal_open(app);
    return (text[0] == '\0' && lab_enter(app)) || app_terminal_submit(app, text);
}

EXPORT void page_terminal_interrupt(void)
{
    app_terminal_interrupt(web_app());
}

EXPORT void page_terminal_end_input(void)
{
    app_terminal_end_input(web_app());
}

EXPORT const char *page_terminal_history(uint32_t back)
{
    return terminal_history(terminal(), back);
}

static const char *list_choices(const char *before,
                                void (*find)(const TerminalModel *, Slice, TerminalChoices *))
{
    TerminalChoices choices = {0};
    find(terminal(), slice_of(before), &choices);
    cJSON *json = cJSON_CreateObject(), *list = cJSON_AddArrayToObject(json, "list");
    add_slice(json, "kept", before, choices.from);
    cJSON_AddStringToObject(json, "common", choices.common);
    for (uint32_t i = 0; i < choices.list.count; i++) {
        cJSON *choice = cJSON_CreateObject();
        cJSON_AddStringToObject(choice, "label", choices.list.items[i].label);
        cJSON_AddStringToObject(choice, "text", choices.list.items[i].text);
        add_badge(choice, choices.list.items[i].badge);
        cJSON_AddItemToArray(list, choice);
    }
    terminal_choices_deinit(&choices);
    return web_json(json);
}

EXPORT const char *page_terminal_complete(const char *before)
{
    return list_choices(before, terminal_complete);
}

EXPORT const char *page_terminal_suggest(const char *before)
{
    return list_choices(before, terminal_suggest);
}

/* Returns true if a click on a node of the figure inserts its ID or address, rather than opening its menu. */
EXPORT bool page_terminal_click_inserts(bool has_line)
{
    return app_terminal_click_inserts(web_app(), has_line);
}

EXPORT const char *page_terminal_node_word(const char *before, HostId host)
{
    Text *word = empty_result();
    terminal_node_word(terminal(), slice_of(before), host, word);
    return text_chars(word);
}
