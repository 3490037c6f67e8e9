/* message.c -- the Inspector for a message: what it is, what it says, when it was sent and what
 * became of it. */
#include "viz/panels/dock/dock.h"

#include "sim/base/text/duration.h"
#include "viz/scene/message.h"
#include "viz/scene/panel.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"

#include <stdio.h>

/* "arrives in" with the time left, "arrived after", ...: returns a label and fills in its value. */
static const char *fate_words(const Model *model, const MessageView *view, DurationText *value)
{
    SimSpan left = view->due > model->time ? view->due - model->time : 0;
    *value = duration_text(view->ended ? view->ended - view->sent : 0, DURATION_MEASURED);
    switch (view->outcome) {
    case MESSAGE_AHEAD: *value = (DurationText){"later"}; return "sent";
    case MESSAGE_FLYING: *value = duration_text(left, DURATION_MEASURED); return "arrives in";
    case MESSAGE_STOPPED: *value = (DurationText){"link blocked"}; return "status";
    case MESSAGE_ARRIVED:
        if (!view->ended) *value = (DurationText){"yes"};
        return view->ended ? "arrived after" : "arrived";
    case MESSAGE_LOST: return "lost after";
    }
    return "";
}

static float pair(const Scene *scene, float x, float y, const char *label, TypeRole role,
                  const char *value)
{
    float width = label_pair(&scene->draw, (Point){x, y}, LABEL_GAP_INSPECTOR, label, role,
                             scene->draw.theme->text, value);
    return x + (width > 72 ? width : 72) + 28;
}

void dock_message(const Scene *scene, Rect rect, uint64_t seq)
{
    MessageView view;
    const Model *model = scene->model;
    const Theme *theme = scene->draw.theme;
    if (!message_view(model, seq, &view)) return;
    dock_message_bar(scene, &rect, NULL, "");
    Rect inside = rect_inset(rect, 24, 0);
    float x = inside.x, y = rect.y + 23;
    char value[32];
    x = pair(scene, x, y, "message", TYPE_BODY_STRONG, msg_word(view.kind));
    x = pair(scene, x, y, "from", TYPE_BODY_STRONG, panel_host(model, view.from));
    x = pair(scene, x, y, "to", TYPE_BODY_STRONG, panel_host(model, view.to));
    panel_time(view.sent, 6, value, sizeof(value));
    x = pair(scene, x, y, "sent at", TYPE_VALUE_MONO, value);
    DurationText fate;
    const char *label = fate_words(model, &view, &fate);
    x = pair(scene, x, y, label, TYPE_VALUE_MONO, fate.chars);
    snprintf(value, sizeof(value), "%u", view.bytes);
    if (x < rect_right(inside) - 60) x = pair(scene, x, y, "bytes", TYPE_VALUE_MONO, value);
    snprintf(value, sizeof(value), "%llu", (unsigned long long)view.epoch);
    if (view.epoch && x < rect_right(inside) - 90)
        pair(scene, x, y, "currentEpoch", TYPE_VALUE_MONO, value);
    ui_divider_h(&scene->draw, inside.x, rect.y + 57, inside.w);
    Text words = {0};
    message_says(model, &view, &words);
    RichStyle style = {.role = TYPE_NARRATION, .color = theme->text2, .bold_color = theme->text};
    rich_draw(&scene->draw, (Rect){inside.x, rect.y + 72, inside.w, 100}, &style,
              text_chars(&words));
    text_deinit(&words);
}
