/* playback.c -- any run as one bare figure with its narration and a time slider, for
 * viz/web/player/playback.ts. Time passes as in the dashboard, but the script runs ahead of it, so
 * that the slider shows where the run ends or fails. */
#include "viz/web/web.h"

#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/app/keys.h"
#include "viz/panels/card/card.h"
#include "viz/scene/markup.h"
#include "viz/screens/run/screen.h"
#include "viz/text/narrate.h"
#include "viz/scene/actions.h"

#include <string.h>

#define AHEAD_MAX         ((SimSpan)600 * SIM_SEC)
#define AHEAD_RECORDS_MAX 500000u
#define AHEAD_WALL_MS     6.0 /* of each turn */
#define SLICE_MIN         ((SimSpan)100 * SIM_US)
#define MARKS_MAX         100u /* of each kind */

/* ContentItem.action; LIVE_SELECT opens the menu of a host. */
enum { PLAYBACK_ANSWER = 1, PLAYBACK_KEY, PLAYBACK_UNDO, PLAYBACK_RETURN };

typedef struct NarratedEvent {
    SimTime time;
    Text text;
} NarratedEvent;

static struct {
    bool is_shown, has_menu;
    Text outcome;       /* of the last change by hand: its Lua line, or why it was refused */
    const Trace *trace; /* that the narrator reads */
    Narrator *narrator;
    Printer printer;
    ARRAY_OF(NarratedEvent) events;
} playback;

bool playback_is_shown(void)
{
    return playback.is_shown && !web_app()->lesson.is_shown;
}

void playback_forget_run(void)
{
    narrator_destroy(playback.narrator);
    for (uint32_t i = 0; i < playback.events.count; i++)
        text_deinit(&playback.events.items[i].text);
    array_clear(&playback.events);
    playback.narrator = NULL;
    playback.trace = NULL;
    playback.has_menu = false;
}

/* Whether a run that is not in lesson mode is drawn here instead of in the dashboard. */
EXPORT void page_set_playback(bool is_shown)
{
    App *app = web_app();
    playback.is_shown = is_shown;
    text_clear(&playback.outcome);
    playback_forget_run();
    if (!is_shown) return;
    app->ui.lens = LENS_TRUTH;
    app->ui.message[0] = '\0';
    if (app->branches) branch_close(app);
    app->dirty = true;
}

/* --- time --- */

static bool can_run_ahead(const App *app)
{
    const Source *source = &app->source;
    return source->status == SCRIPT_RUNNING && !app->live.is_open &&
           source_end(source) < app->time + AHEAD_MAX &&
           trace_count(source->trace) < app->model.state.seq + AHEAD_RECORDS_MAX;
}

void playback_run_ahead(void)
{
    App *app = web_app();
    double deadline = emscripten_get_now() + AHEAD_WALL_MS;
    if (!can_run_ahead(app)) return;
    for (SimSpan slice = SLICE_MIN; can_run_ahead(app) && emscripten_get_now() < deadline;
         slice += slice / 4)
        source_run_script(&app->source, source_end(&app->source) + slice);
    app->dirty = true;
}

EXPORT void page_set_paused(bool is_paused)
{
    App *app = web_app();
    if (app->ui.paused != is_paused) play_pause(app);
    if (!is_paused) play_pass_over(app);
    app->ui.message[0] = '\0';
    text_clear(&playback.outcome);
    app->dirty = true;
}

/* --- the figure --- */

void playback_frame(void)
{
    App *app = web_app();
    Rect area =
        lesson_screen_is_bare(&app->lesson.screen) ? app->lesson.screen.bare_area : FIGURE_NARROW;
    Rect canvas = {0, 0, app->ui.width, app->ui.height};
    run_index_update(&app->index, app->source.trace);
    app->ui.index = &app->index;
    draw_clear(&app->list);
    stage_draw_bare(&app->list, &app->plan, &app->model, &app->ui,
                    (FigureFit){area, transform_fit(figure_frame(area), canvas)}, &app->metrics);
}

/* --- the narration --- */

static void keep_event(void *context, SimTime time, const char *text, Style style)
{
    (void)context;
    NarratedEvent event = {.time = time};
    if (style == STYLE_FAINT) return;
    markup_escape(text, &event.text);
    array_push(NULL, &playback.events, event);
}

static void read_events(const Source *source)
{
    if (playback.trace != source->trace) {
        playback_forget_run();
        playback.trace = source->trace;
        playback.printer.width = PRINTER_WIDTH;
        playback.narrator = narrator_create(source->trace, &playback.printer);
        narrator_pass_events(playback.narrator, keep_event, NULL);
    }
    if (source->status == SCRIPT_RUNNING) narrator_read(playback.narrator);
    else narrator_finish(playback.narrator);
    text_clear(&playback.printer.out);
}

static void add_narration(Content *content, ContentKind kind, const Model *model, const char *text)
{
    markup_narration(model, trace_text(text), &content_add(content, kind, trace_text(""))->text);
}

static void add_latest_event(Content *content, const App *app)
{
    uint32_t count = playback.events.count;
    Text text = {0};
    while (count > 0 && playback.events.items[count - 1].time > app->model.time) count--;
    if (count > 0) {
        const NarratedEvent *event = &playback.events.items[count - 1];
        text_append(&text, "At %.1f s, %s.", (double)event->time / 1e9, text_chars(&event->text));
    }
    add_narration(content, CONTENT_NOTE, &app->model, text_chars(&text));
    text_deinit(&text);
}

static ContentMark mark_of(const CardQuestion *question, const UiState *ui, int choice)
{
    bool is_judged = question->is_told && !ui->question_void;
    if (is_judged && question->answer == choice) return CONTENT_RIGHT;
    if (ui->prediction != choice) return CONTENT_UNMARKED;
    return is_judged ? CONTENT_WRONG : CONTENT_CHOSEN;
}

static void add_question(Content *content, const App *app, const CardQuestion *question)
{
    add_narration(content, CONTENT_QUESTION, &app->model, question->words);
    for (uint32_t i = 0; i < question->count; i++) {
        add_narration(content, CONTENT_CHOICE, &app->model, question->choices[i]);
        ContentItem *item = &content->items.items[content->items.count - 1];
        item->argument = item->number = i + 1;
        item->action = question->is_open ? PLAYBACK_ANSWER : 0;
        item->mark = mark_of(question, &app->ui, (int)i + 1);
    }
}

static void add_failure(Content *content, const App *app)
{
    const Source *source = &app->source;
    char check[OBJECT_TEXT_SIZE + 16] = "";
    Text *text = &content_add(content, CONTENT_WARNING, trace_text(""))->text;
    if (source->status == SCRIPT_FAILED && app->time >= script_failed_at(source->script))
        markup_escape(source->failure.text, text);
    else if (describe_failed_check(&app->index, &app->model, check, sizeof(check)))
        markup_escape(check, text);
}

static bool has_user_action_since(const App *app, SimTime since)
{
    for (uint32_t i = 0; i < app->source.by_hand.count; i++) {
        SimTime time = app->source.by_hand.items[i].time;
        if (since <= time && time <= app->model.time) return true;
    }
    return false;
}

/* A later fault can make the sentence false. The user's own fault removes it. After a fault of the script, which the
 * sentence may announce, it states its time. */
static void write_sentence(const App *app, Text *out)
{
    const FaultList *faults = &app->index.facts->faults;
    const TraceState *state = &app->model.state;
    if (state->say_seq > 0 &&
        array_until(&faults->all, state->seq) > array_until(&faults->all, state->say_seq)) {
        TraceRecord said;
        trace_get(app->source.trace, state->say_seq, &said);
        if (has_user_action_since(app, said.time)) return;
        text_append(out, "At %.1f s: ", (double)said.time / 1e9);
    }
    uint32_t prefix_size = out->size;
    card_sentence(&app->model, &app->ui, out);
    if (out->size == prefix_size) text_clear(out);
}

static void fill_content(Content *content, const App *app)
{
    CardQuestion question;
    bool asks = card_question(&app->model, &app->ui, &question) &&
                (question.is_open || app->model.state.say_seq < question.since);
    Text *sentence =
        &content_add(content, asks ? CONTENT_PREMISE : CONTENT_SENTENCE, trace_text(""))->text;
    write_sentence(app, sentence);
    if (asks) add_question(content, app, &question);
    if (!app->ui.question_open) add_latest_event(content, app);
    add_failure(content, app);
    if (playback.outcome.size > 0)
        content_add(content, CONTENT_TEXT, trace_text(text_chars(&playback.outcome)));
    if (app->source.by_hand.count > 0) content_add_button(content, "Undo", PLAYBACK_UNDO, 0);
    if (lesson_is_available(app) || app->live.is_open)
        content_add_button(content, lesson_is_available(app) ? "Show the lesson" : "Show free play",
                           PLAYBACK_RETURN, 0);
}

static void fill_menu(Content *menu, const App *app)
{
    const Model *model = &app->model;
    HostId host = app->ui.selected;
    markup_escape(model->state.hosts.items[host].name,
                  &content_add(menu, CONTENT_HEADING, trace_text(""))->text);
    for (UserAction action = 0; action < USER_ACTION_COUNT; action++) {
        if (user_action_is_listed(action, ON_PLAYBACK, model, host) &&
            user_action_is_enabled(action, model, &app->ui, host))
            content_add_button(menu, user_action_label(action, model, host), PLAYBACK_KEY,
                               user_action_key(action));
    }
}

/* --- the marks of the slider --- */

static void add_mark(cJSON *marks, SimTime time, const char *label)
{
    cJSON *mark = cJSON_CreateObject();
    cJSON_AddNumberToObject(mark, "time", (double)time / 1e9);
    cJSON_AddStringToObject(mark, "label", label);
    cJSON_AddItemToArray(marks, mark);
}

/* What follows a question would give its answer away. */
static uint64_t last_revealed(const App *app)
{
    if (app->ui.question_open) return app->model.state.predict_seq;
    for (uint32_t i = 0; i < app->index.questions.count; i++) {
        uint64_t seq = app->index.questions.items[i].seq;
        if (seq >= app->model.state.seq && question_answered(app, seq) == 0) return seq;
    }
    return UINT64_MAX;
}

/* In the order in which their labels get room. */
static void add_marks(cJSON *marks, const App *app)
{
    static const TraceType types[] = {TRACE_ELECTION_WON, TRACE_STEP};
    const TraceState *state = narrator_state(playback.narrator);
    const FaultList *faults = &app->index.facts->faults;
    uint64_t last = last_revealed(app);
    TraceRecord record;
    Text label = {0};
    for (uint32_t i = 0; i < array_until(&faults->all, last) && i < MARKS_MAX; i++) {
        if (faults->all.items[i].planned != PLANNED_NONE) continue;
        trace_get(app->source.trace, faults->all.items[i].seq, &record);
        text_clear(&label);
        if (fault_is_cut(&faults->all.items[i])) text_append(&label, "cut");
        else fault_label(&record, state, &label);
        add_mark(marks, record.time, text_chars(&label));
    }
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = records_between(&app->index.records, (int)types[i], 0, last);
        for (uint32_t k = 0; k < MARKS_MAX && records_take_first(&records, &record); k++) {
            text_clear(&label);
            if (record.type == TRACE_STEP) markup_plain(record.u.STEP.text, &label);
            else text_append(&label, "%s elected", state->hosts.items[record.host].name);
            add_mark(marks, record.time, text_chars(&label));
        }
    }
    text_deinit(&label);
}

/* Everything beside the figure of the last frame. */
EXPORT const char *page_playback(void)
{
    App *app = web_app();
    const Model *model = &app->model;
    ShardPalette palette = shard_palette(model, &app->ui);
    Content content = {0}, menu = {0};
    cJSON *json = cJSON_CreateObject();
    read_events(&app->source);
    bool can_select = app->source.script && !app->ui.question_open;
    playback.has_menu &= can_select && app->ui.selected < model->state.hosts.count;
    fill_content(&content, app);
    if (playback.has_menu) fill_menu(&menu, app);
    cJSON_AddBoolToObject(json, "canSelect", can_select);
    cJSON_AddNumberToObject(json, "selected", playback.has_menu ? app->ui.selected : -1);
    add_marks(cJSON_AddArrayToObject(json, "marks"), app);
    web_add_items(json, "items", &content, model, &palette);
    web_add_items(json, "menu", &menu, model, &palette);
    web_add_figure(cJSON_AddObjectToObject(json, "figure"), &app->plan.still, model,
                   app->plan.fit.transform);
    content_deinit(&content);
    content_deinit(&menu);
    return web_json(json);
}

/* --- input --- */

void playback_activate(int action, int argument)
{
    App *app = web_app();
    switch (action) {
    case LIVE_SELECT: app->ui.selected = (HostId)argument; break;
    case PLAYBACK_ANSWER: play_answer(app, argument); break;
    case PLAYBACK_KEY:
        keys_click(app, (uint32_t)argument);
        app->ui.paused = false;
        break;
    case PLAYBACK_UNDO: hand_undo(app); break;
    case PLAYBACK_RETURN: lesson_toggle_dashboard(app); break;
    default: break;
    }
    if (action == PLAYBACK_KEY || action == PLAYBACK_UNDO) {
        text_clear(&playback.outcome);
        markup_escape(app->ui.message, &playback.outcome);
    }
    playback.has_menu = action == LIVE_SELECT;
    if (!playback.has_menu) app->ui.selected = HOST_NONE;
    app->dirty = true;
    web_restart_clock();
}
