/* remark.c -- a remark that somebody types while a run goes on: it stands in the trace, and the card shows it. */
#include "viz/app/app.h"

#include "sim/base/text/quote.h"
#include "viz/app/actions.h"
#include "viz/app/keys.h"

void remark_begin(App *app)
{
    if (!hand_stand_here(app)) return;
    edit_clear(&app->remark);
    app->ui.remark = &app->remark;
}

static void say(App *app)
{
    Text line = {0};
    text_append(&line, "say ");
    quote_lua(&line, slice_of(app->remark.chars));
    hand_do(app, text_chars(&line));
    text_deinit(&line);
}

bool remark_key(App *app, const Input *input)
{
    EditOp op;
    if (!app->ui.remark) return false;
    if (keys_edit_op(input, &op)) edit_do(&app->remark, op);
    if (input->key != KEY_RETURN && input->key != KEY_ESCAPE) return true;
    app->ui.remark = NULL;
    if (input->key == KEY_RETURN && app->remark.size > 0) say(app);
    return true;
}

bool remark_text(App *app, const char *chars)
{
    if (!app->ui.remark) return false;
    edit_insert(&app->remark, chars);
    app->dirty = true;
    return true;
}
