/* paste.c -- pastes the clipboard into the text field that has the focus, such as the terminal or the filter of the
 * Events tab. Pasted characters are never taken as keyboard shortcuts. */
#include "viz/app/app.h"

#include "viz/app/keys.h"
#include "viz/app/learner.h"
#include "viz/app/terminal.h"
#include "viz/ui/pasted.h"

#include <stdio.h>
#include <string.h>

/* Returns the reason why the text cannot be pasted into the line, or NULL if it can. */
static const char *refusal(const EditLine *line, const Text *text)
{
    if (strchr(text_chars(text), '\n')) return "Nothing was pasted: paste one line at a time.";
    if (line->size + text->size >= EDIT_SIZE) return "Nothing was pasted: the line is too long.";
    return NULL;
}

void app_paste(App *app, const char *text)
{
    if (learner_paste(app, text) || app_terminal_paste(app, text)) return;
    Ask *ask = &app->what_if.ask;
    Text plain = {0};
    EditLine *line = app->lesson.is_shown   ? turn_field(app)
                     : app->what_if.is_open ? (ask->is_typing ? &ask->line : NULL)
                     : app->branches        ? NULL
                     : app->ui.remark       ? &app->remark
                                            : tab_events_line(app);
    if (!line) return;
    pasted_normalize(text, &plain);
    const char *why = refusal(line, &plain);
    if (!why) edit_insert(line, text_chars(&plain));
    else if (app->what_if.is_open) snprintf(ask->wrong, sizeof(ask->wrong), "%s", why);
    else app_message(app, "%s", why);
    if (!why && app->lesson.is_shown) turn_take_text(app);
    app->dirty = true;
    text_deinit(&plain);
}
