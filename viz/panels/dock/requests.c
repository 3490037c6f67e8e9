/* requests.c -- the second page of the Console tab: the requests of all clients to the selected node, or those of the
 * selected client, as redis-cli would print them. */
#include "viz/panels/dock/dock.h"

#include "viz/panels/dock/transcript.h"
#include "viz/ui/label.h"

#include <stdio.h>

#define PADDING_X  24.0F
#define PADDING_Y  6.0F
#define TIME_WIDTH 76.0F

static void draw_row(const Ui *draw, Rect box, const Transcript *transcript,
                     const TranscriptRow *row)
{
    const Theme *theme = draw->theme;
    const Color inks[] = {[ROW_PROMPT] = theme->text,
                          [ROW_REPLY] = theme->text2,
                          [ROW_ERROR] = theme->danger_text,
                          [ROW_FAINT] = theme->text3};
    Point at = {box.x, label_middle(draw, box, TYPE_TABLE)};
    const char *chars = text_chars(&transcript->chars) + row->first;
    if (row->prompt > 0 && row->prompt <= row->size) {
        char prompt[96];
        snprintf(prompt, sizeof(prompt), "%.*s", (int)row->prompt, chars);
        at.x += label_draw(draw, at, ALIGN_LEFT, TYPE_TABLE, theme->text3, prompt);
        chars += row->prompt;
    }
    at.x += label_draw(draw, at, ALIGN_LEFT, TYPE_TABLE, inks[row->ink], chars);
    if (row->time != SIM_TIME_NEVER && at.x < rect_right(box) - TIME_WIDTH)
        label_drawf(draw, (Point){rect_right(box), at.y}, ALIGN_RIGHT, TYPE_TABLE, theme->text3,
                    "%.3f", (double)row->time / 1e9);
}

static void draw_bar(const Scene *scene, Rect bar, uint32_t skipped)
{
    const TraceState *state = &scene->model->state;
    HostId host = scene->ui->selected;
    Text words = {0};
    dock_button(scene, &bar, "Terminal", CONTROL_NORMAL, (Action){DOCK_ACTION_TAB, DOCK_CONSOLE});
    bool is_client = host < state->hosts.count && state->hosts.items[host].status == PROCESS_NEVER;
    text_append(&words, "Only scripts and the terminal%s",
                skipped > 0 ? ""
                : is_client ? "; the Node tab has this client's workload"
                            : "; a workload is in its client's Node tab");
    if (skipped > 0) text_append(&words, "; more rows below: %u", skipped);
    label_in(&scene->draw, bar, ALIGN_LEFT, 8, TYPE_BODY, scene->draw.theme->text2,
             text_chars(&words));
    text_deinit(&words);
}

void dock_requests(const Scene *scene, Rect rect)
{
    Transcript transcript = {0};
    Rect bar = dock_take_bottom_bar(&rect);
    Rect inside = rect_inset(rect, PADDING_X, PADDING_Y);
    float line = type_style(TYPE_TABLE, scene->draw.projector).line;
    transcript_build(&transcript, scene->model, scene->ui,
                     (uint32_t)(inside.w / label_width(&scene->draw, TYPE_TABLE, "0")));
    uint32_t room = (uint32_t)(inside.h / line);
    uint32_t shown = transcript.rows.count < room ? transcript.rows.count : room;
    uint32_t skipped = transcript.rows.count - shown;
    if (skipped > scene->ui->dock_first) skipped = scene->ui->dock_first;
    if (transcript.rows.count == 0)
        dock_sentence(scene, rect, "No script or terminal has sent a request here.");
    for (uint32_t i = shown; i-- > 0;)
        draw_row(&scene->draw, rect_take_top(&inside, line), &transcript,
                 &transcript.rows.items[skipped + i]);
    draw_bar(scene, bar, skipped);
    transcript_deinit(&transcript);
}
