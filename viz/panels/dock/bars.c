/* bars.c -- the toolbar at the top of a tab, and the bottom bar whose buttons drop or delay the selected message. */
#include "viz/panels/dock/dock.h"

#include "sim/base/text/duration.h"
#include "viz/scene/message.h"

#include <stdio.h>

#define MARGIN_X     15.0F
#define BAR_HEIGHT   42.0F
#define SMALL_BUTTON 32.0F

static Rect inside_of(Rect bar)
{
    return rect_inset(bar, MARGIN_X, (BAR_HEIGHT - SMALL_BUTTON) / 2);
}

Rect dock_take_toolbar(Rect *rect)
{
    return inside_of(rect_take_top(rect, BAR_HEIGHT));
}

Rect dock_take_bottom_bar(Rect *rect)
{
    return inside_of(rect_take_bottom(rect, BAR_HEIGHT));
}

void dock_button(const Scene *scene, Rect *bar, const char *title, bool is_on, int action,
                 int64_t argument)
{
    Content content = {0};
    content_add_switch(&content, title, action, argument, is_on);
    content_draw_row(scene->surface, &content, bar, ALIGN_RIGHT);
    content_deinit(&content);
}

void dock_routine_button(const Scene *scene, Rect *bar, bool is_hidden)
{
    dock_button(scene, bar, "Hide routine", is_hidden, DOCK_ACTION_ROUTINE, 0);
}

static void draw_fault_buttons(const Scene *scene, Rect *bar)
{
    static const SimSpan delays[] = {10 * SIM_SEC, SIM_SEC, 100 * SIM_MS};
    int action = scene->ui->is_served ? 0 : RUN_MESSAGE_FAULT;
    for (size_t i = 0; i < ARRAY_LENGTH(delays); i++) {
        char title[48];
        snprintf(title, sizeof(title), "%s%s", i + 1 == ARRAY_LENGTH(delays) ? "Delay by " : "",
                 duration_text(delays[i], DURATION_EXACT).chars);
        dock_button(scene, bar, title, false, action, (int64_t)delays[i]);
    }
    dock_button(scene, bar, "Drop", false, action, 0);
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
    const Theme *theme = dock_colors(scene);
    Rect bar = dock_take_bottom_bar(rect);
    Rect line = rect_inset(rect_take_bottom(rect, DOCK_LINE), MARGIN_X, 0);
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
    diagram_text(&scene->surface->page, (Point){line.x, rect_center(line).y},
                 (TextStyle){.size = TEXT_SIZE_DENSE,
                             .color = has_message ? theme->text : theme->text2,
                             .width = line.w},
                 text_chars(&text));
    text_deinit(&text);
    return bar;
}
