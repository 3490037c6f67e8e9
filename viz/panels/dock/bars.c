/* bars.c -- the toolbar at the top of a tab, and the bottom bar whose buttons drop or delay the selected message. */
#include "viz/panels/dock/dock.h"

#include "sim/base/text/duration.h"
#include "viz/scene/message.h"
#include "viz/ui/label.h"

#include <stdio.h>

#define MARGIN_X      12.0f
#define LINE_HEIGHT   20.0f
#define BAR_HEIGHT    34.0f
#define BUTTON_HEIGHT 26.0f

static Rect inside_of(Rect bar)
{
    return rect_inset(bar, MARGIN_X, (BAR_HEIGHT - BUTTON_HEIGHT) / 2);
}

Rect dock_take_toolbar(Rect *rect)
{
    return inside_of(rect_take_top(rect, BAR_HEIGHT));
}

Rect dock_take_bottom_bar(Rect *rect)
{
    return inside_of(rect_take_bottom(rect, BAR_HEIGHT));
}

void dock_button(const Scene *scene, Rect *bar, const char *title, ControlState state,
                 Action action)
{
    float width = label_width(&scene->draw, TYPE_TITLE, title) + 17;
    if (width > bar->w) return;
    control_button(&scene->draw, rect_take_right(bar, width), title, state, action);
    rect_take_right(bar, 4);
}

void dock_routine_button(const Scene *scene, Rect *bar, bool is_hidden)
{
    dock_button(scene, bar, "Hide routine", is_hidden ? CONTROL_CHOSEN : CONTROL_NORMAL,
                (Action){DOCK_ACTION_ROUTINE, 0});
}

static void draw_fault_buttons(const Scene *scene, Rect *bar)
{
    static const SimSpan delays[] = {10 * SIM_SEC, SIM_SEC, 100 * SIM_MS};
    bool can_change = !scene->ui->is_served;
    ControlState state = can_change ? CONTROL_NORMAL : CONTROL_DISABLED;
    for (size_t i = 0; i < ARRAY_LENGTH(delays); i++) {
        char title[48];
        snprintf(title, sizeof(title), "%s%s", i + 1 == ARRAY_LENGTH(delays) ? "Delay by " : "",
                 duration_text(delays[i], DURATION_EXACT).chars);
        dock_button(scene, bar, title, state, (Action){RUN_MESSAGE_FAULT, (int64_t)delays[i]});
    }
    rect_take_right(bar, 10);
    dock_button(scene, bar, "Drop", state, (Action){RUN_MESSAGE_FAULT, 0});
}

static void describe(const Scene *scene, const MessageView *view, Text *out)
{
    char time[32];
    SimSpan delay;
    message_title(scene->model, view, out);
    panel_time(view->sent, 3, time, sizeof(time));
    text_append(out, " at %s s", time);
    if (!message_fault(scene->model->trace, view->seq, &delay)) return;
    if (delay == 0) text_append(out, ", dropped");
    else text_append(out, ", delayed by %s", duration_text(delay, DURATION_EXACT).chars);
}

Rect dock_message_bar(const Scene *scene, Rect *rect, const RecordSearch *search, const char *hint)
{
    const Theme *theme = scene->draw.theme;
    Rect bar = dock_take_bottom_bar(rect);
    Rect line = rect_take_bottom(rect, LINE_HEIGHT);
    MessageView view;
    Text text = {0};
    bool has_message = message_view(scene->model, scene->ui->chosen_message, &view);
    if (has_message) {
        draw_fault_buttons(scene, &bar);
        describe(scene, &view, &text);
    } else if (search && search->is_pending) {
        uint64_t count = trace_count(scene->model->trace);
        text_append(&text, "Searching: %u%%",
                    (unsigned)((search->to - search->from) * 100 / count));
    } else {
        text_append(&text, "%s", hint);
    }
    label_in(&scene->draw, line, ALIGN_LEFT, MARGIN_X, has_message ? TYPE_BODY_STRONG : TYPE_BODY,
             has_message ? theme->text : theme->text2, text_chars(&text));
    text_deinit(&text);
    return bar;
}
