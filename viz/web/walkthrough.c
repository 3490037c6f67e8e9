/* walkthrough.c -- the time bar of the walkthrough in a browser, for viz/web/player/time_bar.ts. Figure and text
 * are those of lesson mode (lesson.c). */
#include "viz/web/web.h"

EXPORT bool page_is_walkthrough(void)
{
    return run_is_shown(web_app());
}

/* Adds the label and start time of each episode to the JSON, as text that a screen reader reads for the time bar. */
void web_add_chapters(cJSON *object)
{
    const RunScreen *screen = &web_app()->run.screen;
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    Text text = {0};
    for (uint32_t i = 0; i < count; i++) {
        text_append(&text, "%s at %.1f s. ", episodes[i].label,
                    (double)episodes[i].begin.time / 1e9);
        if (screen->hidden_after > 0 && episodes[i].record == screen->hidden_after) break;
    }
    cJSON_AddStringToObject(object, "chapters", text_chars(&text));
    text_deinit(&text);
}

EXPORT const DrawList *page_time_bar(float width)
{
    return time_bar_draw_alone(&web_app()->run.screen, width);
}

/* Returns the virtual time in seconds at `x`, in px of the time bar that was drawn last. */
EXPORT double page_time_at(float x)
{
    return (double)time_bar_time_at(&web_app()->run.screen, x) / 1e9;
}

EXPORT void page_seek(double seconds)
{
    web_app()->ui.paused = true;
    run_seek(web_app(), (SimTime)(seconds * 1e9 + 0.5));
}

EXPORT void page_toggle_pause(void)
{
    lesson_activate(web_app(), (Hit){.action = RUN_TOGGLE_PAUSE});
}

EXPORT void page_click_figure(float x, float y)
{
    if (page_is_walkthrough()) run_click_figure(web_app(), (Point){x, y});
    web_app()->dirty = true;
}
