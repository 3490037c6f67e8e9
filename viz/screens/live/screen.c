/* screen.c -- draws the screen of a cluster that runs in real time: its text, buttons and layout; see screen.h. */
#include "viz/screens/live/parts.h"

#include "viz/draw/transform.h"
#include "viz/figures/input/areas.h"
#include "viz/screens/lesson/work_card.h"
#include "viz/screens/live/lab.h"
#include "viz/ui/rect.h"

#include <stdio.h>

#define PAUSED_TEXT      ((Rect){MARGIN, 566, 740, 120})
#define FREE_TEXT        ((Rect){MARGIN, 622, CONTENT_WIDTH, 84})
#define PAUSED_BUTTONS   ((Rect){MARGIN, 630, CONTENT_WIDTH, BUTTON_HEIGHT})
#define FREE_BUTTONS     ((Rect){MARGIN, 566, CONTENT_WIDTH, 46})
#define TERMINAL_TEXT    ((Rect){MARGIN, 558, CONTENT_WIDTH, 88})
#define TERMINAL_BUTTONS ((Rect){MARGIN, 656, CONTENT_WIDTH, 46})
#define BUTTON_GAP       12.0f
#define BUTTONS_MAX      5u
#define CARD_GAP         40.0f
#define HINT             "Select a node to crash, restart, isolate or promote it."
#define TERMINAL_HINT                                                                              \
    "Type `help` in the terminal, or select a node to crash, isolate or promote it."
#define EMPTY_HINT                                                                                 \
    "No node has slots yet. Form a cluster with `redis-cli --cluster create`, or type `help`."

static const KeyHelp keys[] = {
    {"Click, Tab", "Select a node; Up, Down and Return choose from its menu"},
    {NULL, NULL},
    {"1 to 9", "Carry out a repair of the card"},
    {"W", "Open or close the card"},
    {"T; Esc; Shift+T", "Type in the terminal; leave it; close it"},
    {"Space", "Stop or continue the clock"},
    {"Esc, Page Down, Page Up", "Back to the lesson"},
    {"V", "The dashboard, and back"},
    {"B; M", "Blank screen; motion on or off"},
    {"F5, F11; F10", "Full screen; theme"},
    {"F1, Esc", "Close this list"},
};

static const KeyHelp lab_keys[] = {
    {"Return", "On an empty line: continue after a met goal"},
    {"Click", "Explain a line, or insert the ID of a node"},
    {"Esc; T", "Leave the terminal for the keys below; return to it"},
    {"H", "Next hint"},
    {"W", "Your work, to hand it in"},
    {"V", "The dashboard, and back"},
    {"B; M", "Blank screen; motion on or off"},
    {"F5, F11; F10", "Full screen; theme"},
    {"F1, Esc", "Close this list"},
};

Rect live_figure_area(const LiveScreen *live, const MotionSource *source)
{
    Rect area = source->area;
    if (live->has_terminal && area.w > FIGURE_NARROW.w) return FIGURE_TERMINAL;
    if (live->has_card && area.w > FIGURE_NARROW.w) area.w = LIVE_CARD.x - CARD_GAP - area.x;
    return area;
}

/* --- text --- */

static Rect narration_room(const LiveScreen *live)
{
    Rect room = TERMINAL_TEXT;
    if (!live->has_terminal) return live->is_free ? FREE_TEXT : PAUSED_TEXT;
    if (live->has_card) room.w = FIGURE_TERMINAL.w;
    return room;
}

static bool has_only_empty_nodes(const Model *model)
{
    bool has_node = false;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        if (model->hosts.items[host].slot_count > 0) return false;
        has_node |= state_in_cluster(&model->state.hosts.items[host]);
    }
    return has_node;
}

static bool fits(LessonScreen *lesson, Prose prose, const Text *text, Rect room)
{
    return (float)prose_lines(lesson, prose, live_text(text)) * prose.line <= room.h;
}

static void append_sentence(Text *text, const char *separator, const char *sentence)
{
    if (sentence[0]) text_append(text, "%s%s", text->size > 0 ? separator : "", sentence);
}

/* If slots are migrating without harm to clients, appends the progress to `text` and returns true. This replaces the
 * diagnosis, which would change with each slot. */
static bool narrate_move(const LiveScreen *live, const Model *model, Text *text)
{
    const OperationModel *operation = &model->operation;
    if (operation->planned == 0 || operation->ended > 0 || live->diagnosis.impact != IMPACT_NONE)
        return false;
    append_sentence(text, "", text_chars(&live->event));
    append_sentence(text, "\n", count_text(operation->moved).chars);
    text_append(text, " of %s slots have moved.", count_text(operation->planned).chars);
    return true;
}

/* Writes the text below the figure. If the diagnosis panel is closed, the text includes as much of the diagnosis as
 * fits there in the font and width of `prose`; all of it if `prose` is NULL. */
static void narrate(const LiveScreen *live, LessonScreen *lesson, const Prose *prose, Text *text)
{
    static const struct {
        bool has_clients, has_cause;
    } details[] = {{true, true}, {false, true}, {true, false}, {false, false}};
    const Diagnosis *diagnosis = &live->diagnosis;
    bool is_healthy = diagnosis->causes.count == 0;
    const char *hint = live->has_terminal ? TERMINAL_HINT : HINT;
    if (narrate_move(live, lesson->source.model, text)) return;
    if (live->has_terminal && !live->has_card && has_only_empty_nodes(lesson->source.model)) {
        append_sentence(text, "", text_chars(&live->event));
        append_sentence(text, "\n", EMPTY_HINT);
        return;
    }
    for (size_t i = live->has_card ? ARRAY_LENGTH(details) - 1 : 0; i < ARRAY_LENGTH(details);
         i++) {
        bool has_cause = details[i].has_cause && !is_healthy;
        text_clear(text);
        append_sentence(text, "", text_chars(&live->event));
        if (details[i].has_clients) append_sentence(text, " ", text_chars(&diagnosis->clients));
        if (has_cause) append_sentence(text, " ", text_chars(&diagnosis->causes.items[0].text));
        append_sentence(text, has_cause ? " " : "\n",
                        is_healthy && live->is_free ? hint : text_chars(&diagnosis->forecast));
        if (!prose || fits(lesson, *prose, text, FREE_TEXT)) return;
    }
}

static void draw_narration(const LiveScreen *live, LessonScreen *lesson)
{
    static const float sizes[] = {32, 28, 24, TEXT_SIZE_SMALL};
    Rect room = narration_room(live);
    Prose prose = {28, 42, room.w, FONT_SANS_MEDIUM, lesson->page.colors.text};
    Text text = {0};
    narrate(live, lesson, &prose, &text);
    for (size_t i = live->is_free; i < ARRAY_LENGTH(sizes); i++) {
        prose.size = sizes[i];
        prose.line = sizes[i] * (i == 0 ? 1.5f : 1.4f);
        if (fits(lesson, prose, &text, room)) break;
    }
    if (live->has_terminal && live->event.size > 0 && !fits(lesson, prose, &text, room)) {
        text_clear(&text);
        append_sentence(&text, "", text_chars(&live->event));
    }
    float height = (float)prose_lines(lesson, prose, live_text(&text)) * prose.line;
    float top = live->is_free || live->has_terminal ? room.y : rect_bottom(room) - height;
    prose_draw(lesson, prose, (Point){room.x, top}, live_text(&text));
    text_deinit(&text);
}

/* --- buttons --- */

typedef struct Button {
    const char *label;
    LiveAction action;
    bool is_right;
} Button;

static uint32_t list_buttons(const LiveScreen *live, const LessonScreen *lesson,
                             Button buttons[BUTTONS_MAX])
{
    const Model *model = lesson->source.model;
    uint32_t count = 0;
    if (live->has_lesson)
        buttons[count++] =
            (Button){lesson->is_lab ? "Back to the lab" : "Back to the lesson", LIVE_BACK, true};
    else if (live->has_walkthrough) buttons[count++] = (Button){"Walkthrough", LIVE_BACK, true};
    if (!live->is_free) {
        buttons[count++] = (Button){"Play on", LIVE_PLAY_ON, true};
        return count;
    }
    buttons[count++] =
        (Button){live->has_card ? "Close the card" : "Explain", LIVE_TOGGLE_CARD, true};
    if (!live->has_lesson && !live->has_walkthrough && lesson->work && lesson->work->again_label)
        buttons[count++] = (Button){lesson->work->again_label, LIVE_START_AGAIN, true};
    /* Buttons that are not always shown are last, so that the others keep their places. */
    static const ActionTargets groups[] = {FOR_CLUSTER, FOR_ANY};
    for (size_t i = 0; i < ARRAY_LENGTH(groups); i++) {
        for (UserAction action = 0; action < USER_ACTION_COUNT; action++) {
            if (user_action_targets(action) != groups[i] ||
                !user_action_is_listed(action, ON_LIVE, model, HOST_NONE) ||
                !user_action_is_enabled(action, model, NULL, HOST_NONE))
                continue;
            SIM_ASSERT(count < BUTTONS_MAX);
            buttons[count++] = (Button){user_action_label(action, model, HOST_NONE),
                                        live_action_of(action), false};
        }
    }
    return count;
}

static void draw_buttons(const LiveScreen *live, LessonScreen *lesson)
{
    Rect row = live->has_terminal ? TERMINAL_BUTTONS
               : live->is_free    ? FREE_BUTTONS
                                  : PAUSED_BUTTONS;
    Button buttons[BUTTONS_MAX];
    uint32_t count = list_buttons(live, lesson, buttons);
    for (uint32_t i = 0; i < count; i++) {
        Rect (*take)(Rect *, float) = buttons[i].is_right ? rect_take_right : rect_take_left;
        LessonAction action = (LessonAction)buttons[i].action;
        Rect rect = take(&row, button_width(lesson, buttons[i].label, action));
        take(&row, BUTTON_GAP);
        button_draw(lesson, rect, buttons[i].action == LIVE_BACK ? BUTTON_FILLED : BUTTON_OUTLINED,
                    buttons[i].label, action);
    }
}

/* --- the header --- */

static const char *state_of(const LiveScreen *live)
{
    return !live->has_lesson ? NULL : live->is_free ? "Free play" : "Lesson paused";
}

static void describe_clock(const LiveScreen *live, const Model *model, char *text, size_t size)
{
    snprintf(text, size, "%s%.1f s", live->is_stopped ? "stopped at " : "",
             (double)model->time / 1e9);
}

static void draw_header(const LiveScreen *live, LessonScreen *lesson)
{
    char clock[48];
    describe_clock(live, lesson->source.model, clock, sizeof(clock));
    hit_add(&lesson->hits, header_draw_paused(lesson, state_of(live), clock, LIVE_TOGGLE_TERMINAL),
            LIVE_TOGGLE_CLOCK, 0);
}

/* --- the screen --- */

static void draw_parts(LiveScreen *live, LessonScreen *lesson)
{
    if (live->lab) {
        live->terminal_area = lab_screen_draw(live->lab, lesson);
        return;
    }
    if (live->has_terminal)
        live->terminal_area = live->has_card ? LIVE_STACKED_TERMINAL : LIVE_TERMINAL_AREA;
    if (live->has_card) live_card_draw(live, lesson);
    draw_narration(live, lesson);
    draw_buttons(live, lesson);
}

/* Draws the figure. While a lab sets up a goal, the old drawing stays, because a new one could reveal the fault. */
static void draw_figure(LiveScreen *live, LessonScreen *lesson)
{
    Diagram *still = &live->figure.still;
    if (!live->lab || !live->lab->is_preparing)
        live_figure_draw(&lesson->figure, live, &lesson->source);
    else if (still->objects.count > 0)
        draw_copy(&lesson->figure, &still->list, 0, still->list.items.count, TRANSFORM_NONE, 0.5f);
    else
        diagram_begin(still, lesson->source.metrics,
                      &(ShardPalette){.theme = theme_get(lesson->source.theme)});
}

void live_screen_frame(DrawList *list, LiveScreen *live, LessonScreen *lesson, float width,
                       float height)
{
    Rect window = {0, 0, width, height};
    Transform to_window = transform_fit(LESSON_GRID, window);
    Diagram *page = &lesson->page;
    hit_clear(&lesson->hits);
    draw_clear(&lesson->figure);
    draw_figure(live, lesson);
    lesson->to_room = TRANSFORM_NONE;
    diagram_begin(page, lesson->source.metrics, &live->figure.still.palette);
    if (lesson_screen_is_bare(lesson)) {
        lesson_screen_copy_bare(list, lesson, width, height);
        return;
    }
    if (!live->lab) draw_header(live, lesson);
    draw_rect(list, window, 0, page->colors.stage, STROKE_NONE);
    if (lesson->shows_keys && live->lab) {
        key_list_draw(lesson, lab_keys, ARRAY_LENGTH(lab_keys), FOR_ANY);
    } else if (lesson->shows_keys) {
        key_list_draw(lesson, keys, ARRAY_LENGTH(keys), FOR_ANY);
    } else {
        draw_parts(live, lesson);
        draw_copy(list, &lesson->figure, 0, lesson->figure.items.count, to_window, 1);
    }
    diagram_finish(page);
    draw_copy(list, &page->list, 0, page->list.items.count, to_window, 1);
    for (uint32_t i = 0; i < lesson->hits.items.count; i++)
        lesson->hits.items.items[i].rect =
            transform_rect(to_window, lesson->hits.items.items[i].rect);
}

void live_terminal_content(const LiveScreen *live, Content *content)
{
    content->has_terminal = live->has_terminal;
    if (!live->lab)
        content_add_button(content, live->has_terminal ? "Close the terminal" : "Terminal",
                           LIVE_TOGGLE_TERMINAL, 0);
}

void live_screen_content(const LiveScreen *live, LessonScreen *lesson, Content *content)
{
    work_notice_content(lesson, content);
    if (live->lab) {
        lab_screen_content(live->lab, lesson, content);
        if (!live->lab->is_preparing)
            content_add_button(content, CARD_TITLE, LESSON_WORK, CARD_OPEN);
        live_terminal_content(live, content);
        return;
    }
    Button buttons[BUTTONS_MAX];
    uint32_t count = list_buttons(live, lesson, buttons);
    content->state = state_of(live);
    content->is_long = live->has_card;
    describe_clock(live, lesson->source.model, content->clock, sizeof(content->clock));
    narrate(live, lesson, NULL, &content_add(content, CONTENT_TEXT, trace_text(""))->text);
    if (live->has_card) live_card_content(live, content);
    for (uint32_t i = 0; i < count; i++) {
        ContentItem *item =
            content_add_button(content, buttons[i].label, (int)buttons[i].action, 0);
        if (buttons[i].action != LIVE_BACK) continue;
        item->kind = CONTENT_NEXT;
        item->mark = CONTENT_PRIMARY;
    }
    content_add_button(content, live->is_stopped ? "Continue" : "Stop the clock", LIVE_TOGGLE_CLOCK,
                       0);
    live_terminal_content(live, content);
}

void live_screen_deinit(LiveScreen *live)
{
    live_figure_deinit(&live->figure);
    diagnosis_deinit(&live->diagnosis);
    diagnosis_deinit(&live->tested);
    text_deinit(&live->event);
}
