/* caption.c -- the text below the figure, and the choices of a question. */
#include "viz/screens/run/parts.h"

#include "sim/trace/file/file.h"
#include "sim/trace/record.h"
#include "viz/draw/letters.h"
#include "viz/scene/choice.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"
#include "viz/screens/lesson/screen.h"

#define WIDE_ROOM  600.0F
#define CHOICE_GAP 8.0F
#define FIRST_HINT "Click a node for its menu, or drag across the picture to cut the network."
#define TOUCH_HINT "Tap a node for its menu, or Cut to split the network."
#define WORD_MS    250U
/* To read about a cause that lasts less than this, the picture would have to stand almost still. */
#define CAUSE_MIN    (RUN_TRAIL_MAX * 3 / 4)
#define CAUSE_STRIDE ((SimSpan)10 * SIM_MS)
#define EMPTY_HINT                                                                                 \
    "No node has slots yet. In the terminal, form a cluster with `redis-cli --cluster create`."

/* --- reading --- */

/* An answer is shown for the rest of the episode in which the script reveals it, or else at the end of the run. */
const IndexQuestion *run_caption_answered(const RunScreen *screen)
{
    const MotionSource *source = screen->source;
    const IndexQuestion *asked = run_index_question(source->index, source->model->state.seq);
    if (!asked || screen->is_endless || screen->ui->question_open || screen->ui->question_void)
        return NULL;
    const Episode *episode = run_screen_episode(screen);
    bool is_due = asked->told == 0 ? episode->kind == EPISODE_END
                                   : asked->told <= source->model->state.seq &&
                                         asked->told_at >= episode->begin.time;
    return is_due && asked->answer > 0 ? asked : NULL;
}

static void append_answer(RunScreen *screen)
{
    const IndexQuestion *asked = run_caption_answered(screen);
    if (!asked) return;
    LessonQuestion question = lesson_question(screen->source->index, asked->seq);
    int choice = screen->ui->prediction;
    if (asked->answer > question.count) return;
    if (choice > 0)
        text_append(&screen->note, choice == asked->answer ? "**Correct.** " : "**Not quite.** ");
    text_append(&screen->note, "The answer: ");
    markup_narration(screen->source->model, question.choices[asked->answer - 1], &screen->note);
}

/* A failed check is named for the rest of its episode. */
static void append_failed_check(RunScreen *screen)
{
    const MotionSource *source = screen->source;
    Records checks =
        records_between(&source->index->records, TRACE_EXPECT,
                        run_screen_episode(screen)->begin.seq, source->model->state.seq);
    TraceRecord record;
    while (screen->note.size == 0 && records_take_first(&checks, &record)) {
        if (!run_screen_reports_failure(screen, &record)) continue;
        text_append(&screen->note, "The script's check has failed: \"");
        markup_escape(figure_text(record.u.EXPECT.text).chars, &screen->note);
        text_append(&screen->note, "\".");
    }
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

/* While the user prepares an action, the caption says what it will do. Returns false if there is none. */
static bool read_preview(RunScreen *screen)
{
    const UiState *ui = screen->ui;
    Caption *caption = &screen->caption;
    if (!cut_is_active(&screen->cut) && !ui->has_choice && !ui->remark) return false;
    text_clear(&caption->event);
    text_clear(&caption->effect);
    caption->is_harmful = false;
    if (ui->remark) {
        text_append(&caption->event, "Note: ");
        markup_escape(ui->remark->chars, &caption->event);
        text_append(&caption->effect, "Type the note. Enter adds it, and Esc cancels.");
    } else if (ui->has_choice) {
        choice_name(ui, &caption->event);
        text_append(&caption->effect, "Drag them onto a primary to move them. Esc cancels.");
    } else {
        cut_describe(&screen->cut, screen->source->model, &caption->event, &caption->effect);
    }
    return true;
}

/* Returns false unless the user is trying a request. */
static bool read_request(RunScreen *screen)
{
    const ShownRequest *request = &screen->request;
    const Model *model = (request->later ? request->later : screen->source)->model;
    Caption *caption = &screen->caption;
    if (!request->is_open && request->percent < 0) return false;
    if (request->is_open) text_clear(&caption->event);
    text_clear(&caption->effect);
    caption->is_harmful = request->path && request_is_harmful(request->path);
    if (request->path) {
        request_append_start(model, request->path, &caption->event);
        request_append_outcome(model, request->path, &caption->effect);
    } else if (request->percent >= 0) {
        text_append(request->is_open ? &caption->event : &caption->effect,
                    "Simulating a copy of the run: %d%%", request->percent);
    } else if (request->key.size == 0) {
        text_append(&caption->event, "Type a key, or click the slot bar.");
    } else {
        text_append(&caption->event, "This key is too long: the limit is %u bytes.",
                    REQUEST_KEY_SIZE - 1);
    }
    return true;
}

/* When clients are served again and a node is still down, suggests to a newcomer what to try next. */
static void append_next_step(RunScreen *screen)
{
    const Model *model = screen->source->model;
    if (run_screen_episode(screen)->kind != EPISODE_RECOVERY) return;
    for (uint32_t host = 0; host < model->hosts.count && screen->note.size == 0; host++) {
        if (user_action_is_enabled(RUN_RESTART, model, screen->ui, (HostId)host) &&
            !state_runs_node(&model->state.hosts.items[host]))
            text_append(&screen->note, "Next, %s *%s* and restart it, or cut the network.",
                        run_screen_is_upright(screen) ? "tap" : "click",
                        panel_host(model, (HostId)host));
    }
}

static void read_note(RunScreen *screen)
{
    const Model *model = screen->source->model;
    Text *note = &screen->note;
    bool is_end = run_screen_is_end(screen);
    if (is_end || model->time >= screen->ui->known_to) markup_escape(screen->problem.text, note);
    if (note->size == 0) text_append(note, "%s", text_chars(&screen->event));
    if (note->size == 0) append_answer(screen);
    if (note->size == 0 && !is_end) append_failed_check(screen);
    if (note->size == 0 && screen->notice && !surface_is_bare(screen->surface))
        markup_escape(screen->notice, note);
    if (note->size > 0 || !screen->is_endless || screen->is_loading) return;
    if (has_only_empty_nodes(model)) text_append(note, EMPTY_HINT);
    else if (!screen->has_acted && !screen->ui->has_panel &&
             run_screen_episode(screen)->kind == EPISODE_START)
        text_append(note, run_screen_is_upright(screen) ? TOUCH_HINT : FIRST_HINT);
    else if (screen->ui->is_simplified) append_next_step(screen);
}

uint32_t run_caption_words(const RunScreen *screen)
{
    const Caption *caption = &screen->step_caption.words;
    return letters_count_words(text_chars(&caption->event)) +
           letters_count_words(text_chars(&caption->effect));
}

uint32_t run_caption_reading_ms(const RunScreen *screen)
{
    return run_caption_words(screen) * WORD_MS;
}

/* A second state would cost a large cluster too much, so its causes may end before they have been read. */
static void look_ahead(RunScreen *screen, CauseForm form, SimTime until, SimSpan stride)
{
    const Model *model = screen->source->model;
    CauseSearch *search = &screen->step_caption.search;
    SimTime step_end = screen->steps.items[screen->step].end.time;
    if (until > step_end) until = step_end;
    if (form == RECORDED_NONE || until <= model->time || !panel_has_few_nodes(model)) return;
    if (search->holds_until == 0) {
        state_deinit(&search->state);
        state_init(&search->state, NULL);
        trace_state_at(model->trace, model->state.seq, &search->state);
        /* The caption of a fault gives its cause just before that has been assessed. */
        const Episode *episode = run_screen_episode(screen);
        SimTime assessed =
            episode->kind == EPISODE_FAULT ? episode->begin.time + EPISODES_DELAY : 0;
        search->holds_until = model->time > assessed ? model->time : assessed;
    }
    Caption then = {.has_picture = true};
    while (!search->has_ended && search->holds_until < until) {
        SimTime next = until - search->holds_until > stride ? search->holds_until + stride : until;
        trace_state_advance(model->trace, trace_last_at(model->trace, next), &search->state);
        episodes_caption_at(screen->episodes, &search->state, next, &then);
        search->has_ended = then.cause.form != form;
        if (!search->has_ended) search->holds_until = next;
    }
    caption_deinit(&then);
}

void run_caption_look_ahead(RunScreen *screen, SimTime until, SimSpan stride)
{
    look_ahead(screen, screen->step_caption.words.cause.form, until, stride);
}

/* Begins the search for the end of a new cause. Playback at Auto leaves out its sentence if that end is too near. */
static void begin_search(RunScreen *screen, const Caption *words)
{
    StepCaption *kept = &screen->step_caption;
    kept->search.holds_until = 0;
    kept->search.has_ended = false;
    if (kept->is_playing && screen->ui->speed_permille == 0 && words->effect.size > 0)
        look_ahead(screen, words->cause.form, screen->source->model->time + CAUSE_MIN,
                   CAUSE_STRIDE);
    kept->omits_cause = kept->search.has_ended;
}

/* A scale-in goes on after its last slot, until the emptied nodes have left (protocol §9.1). */
static void describe_emptied(const RunScreen *screen, Caption *caption)
{
    const Model *model = screen->source->model;
    const SlotMigration *migration =
        migrations_last(&screen->source->index->facts->migrations, model->state.seq);
    if (!migration || migration->planned == 0) return;
    MigrationCount count = migration_count(migration, (Moment){model->state.seq, model->time});
    if (count.status != MIGRATION_RUNNING || count.moved < count.planned) return;
    text_clear(&caption->event);
    text_clear(&caption->effect);
    text_append(&caption->event, "All slots of the plan have moved.");
    if (!model->hosts.items[migration->plan.items->from].is_primary)
        text_append(&caption->effect, "A primary that gives away its last slot becomes a replica.");
}

/* A step that has ended has one caption. While it is still being simulated, its second sentence may follow the
 * first, but other words replace them only after they have been read. A cause leaves as soon as it has ended, and
 * stays while it is true. */
void run_caption_follow_step(RunScreen *screen)
{
    const Model *model = screen->source->model;
    const SlotWalk *slot = run_screen_slot(screen);
    const WalkStep *step = &screen->steps.items[screen->step];
    StepCaption *kept = &screen->step_caption;
    bool is_end = run_screen_is_end(screen);
    bool is_open = screen->step + 1 == screen->steps.count && !is_end;
    bool is_live = is_open || ((screen->is_endless || screen->ui->is_served) && !screen->is_slide);
    Moment now = {model->state.seq, model->time};
    Moment begin = is_live ? episodes_begin_at(screen->episodes, now) : step->begin;
    bool is_same = kept->is_playing && !slot && !step->is_result && !is_end && screen->step > 0 &&
                   begin.seq == kept->begin.seq && begin.time == kept->begin.time;

    Caption next = {.has_picture = true};
    const RequestPath *path = screen->request.is_open ? NULL : screen->request.path;
    if (slot)
        slot_walk_caption(slot, model, screen->source->index, path, &next.event, &next.effect);
    else if (is_live) episodes_caption_around(screen->episodes, now, &model->state, &next);
    else if (step->is_result)
        episodes_caption_at(screen->episodes, &model->state, model->time, &next);
    else episodes_caption_of(screen->episodes, step->episode, &model->state, &next);
    if (!slot && !screen->is_slide && !is_end)
        episodes_caption_follow(screen->episodes, &model->state, model->time, &next);
    if (!is_live && !slot && step->is_rest && next.cause.form == RECORDED_NONE &&
        !next.is_harmful) {
        text_clear(&next.event);
        text_clear(&next.effect);
        text_append(&next.event, "The other slots move in the same way.");
        text_append(&next.effect, "A client learns of a new owner when it gets `MOVED`.");
    }
    if (!is_live && !slot && step->is_result && !next.is_harmful) describe_emptied(screen, &next);
    bool has_same_cause = next.cause.form == kept->words.cause.form;
    if (!is_same || !has_same_cause) begin_search(screen, &next);
    kept->has_had_cause =
        is_same && (kept->has_had_cause ||
                    (kept->words.cause.form != RECORDED_NONE && kept->words.effect.size > 0));
    /* The rule that a failover has begun with does not return when its last obstacle has ended. */
    bool is_repeated = kept->has_had_cause && next.cause.form == RECORDED_NONE &&
                       run_screen_episode(screen)->kind == EPISODE_FAILOVER;
    if (kept->omits_cause || is_repeated) text_clear(&next.effect);
    bool is_restated = has_same_cause && (kept->words.lost == 0 || next.lost == kept->words.lost) &&
                       (next.effect.size > 0 || kept->words.effect.size == 0);
    bool has_same_event = strcmp(text_chars(&next.event), text_chars(&kept->words.event)) == 0;
    bool has_changed =
        !has_same_event || strncmp(text_chars(&next.effect), text_chars(&kept->words.effect),
                                   kept->words.effect.size) != 0;
    /* What belongs to an event, such as the loss of keys at a restart, is recorded a moment later. */
    bool is_unseen = kept->shown_ms < WORD_MS && now.time <= begin.time + EPISODES_DELAY;
    bool is_unread = !is_unseen && kept->shown_ms < run_caption_reading_ms(screen);
    if (is_same && has_changed && is_restated &&
        (is_unread || (has_same_event && !is_unseen &&
                       episodes_caption_holds(screen->episodes, &model->state, model->time,
                                              &kept->words, &next)))) {
        caption_deinit(&next);
        return;
    }
    uint32_t first_ms = has_same_event ? letters_count_words(text_chars(&next.event)) * WORD_MS : 0;
    if (has_changed || next.effect.size != kept->words.effect.size) {
        bool is_shortened = has_same_event && next.effect.size == 0;
        if (!is_shortened && kept->shown_ms > first_ms) kept->shown_ms = first_ms;
    }
    caption_deinit(&kept->words);
    kept->words = next;
    kept->begin = begin;
}

void run_caption_read(RunScreen *screen)
{
    const Model *model = screen->source->model;
    const Caption *words = &screen->step_caption.words;
    Caption *caption = &screen->caption;
    if (!screen->is_loading) {
        run_caption_follow_step(screen);
        episodes_caption_at(screen->episodes, &model->state, model->time, caption);
    }
    text_clear(&caption->event);
    text_clear(&caption->effect);
    text_clear(&screen->note);
    text_append(&caption->event, "%s",
                screen->is_loading ? screen->status : text_chars(&words->event));
    if (!screen->is_loading && !screen->ui->question_open)
        text_append(&caption->effect, "%s", text_chars(&words->effect));
    caption->is_harmful = words->is_harmful;
    if (read_preview(screen) || read_request(screen))
        text_append(&screen->note, "%s", text_chars(&screen->event));
    else read_note(screen);
}

static LessonQuestion open_question(const RunScreen *screen)
{
    if (!screen->ui->question_open) return (LessonQuestion){0};
    return lesson_question(screen->source->index, screen->source->model->state.predict_seq);
}

void run_caption_content(const RunScreen *screen, Content *content)
{
    const Caption *caption = &screen->caption;
    LessonQuestion question = open_question(screen);
    bool has_problem = screen->problem.text[0] && run_screen_episode(screen)->kind == EPISODE_END;
    content_add(content, question.count > 0 ? CONTENT_QUESTION : CONTENT_SENTENCE,
                live_text(&caption->event));
    content_add(content, CONTENT_TEXT, live_text(&caption->effect))->mark =
        caption->is_harmful ? CONTENT_WRONG : CONTENT_UNMARKED;
    if (screen->note.size > 0)
        content_add(content, has_problem || screen->event.size > 0 ? CONTENT_WARNING : CONTENT_NOTE,
                    live_text(&screen->note));
    for (uint32_t i = 0; i < question.count; i++) {
        ContentItem *item = content_add(content, CONTENT_CHOICE, question.choices[i]);
        item->action = LESSON_CHOOSE;
        item->argument = item->number = i + 1;
    }
}

/* --- drawing --- */

static float height_of(RunScreen *screen, Prose prose, const Text *text)
{
    return text->size > 0 ? (float)prose_lines(screen->surface, prose, live_text(text)) * prose.line
                          : 0;
}

/* The caption has one size. Its room holds two lines at ease, and one more if they stand close. */
typedef struct CaptionLayout {
    Prose prose;
    Text joined; /* both sentences as one paragraph, if that needs fewer lines; otherwise empty */
    bool has_effect; /* the second sentence begins a line */
    float height;
} CaptionLayout;

static CaptionLayout lay_out(RunScreen *screen, Rect room)
{
    const Caption *caption = &screen->caption;
    bool is_wide = room.w > WIDE_ROOM;
    Prose prose = {is_wide ? 28 : RUN_TEXT_MIN, is_wide ? 34 : 23, room.w, FONT_SANS_MEDIUM,
                   screen->surface->page.colors.text};
    prose = prose_enlarged(screen->surface, prose);
    float growth = 1 + screen->surface->enlargement;
    room.h *= growth * growth; /* larger letters also need more lines */
    CaptionLayout layout = {prose, .has_effect = true};
    float event = height_of(screen, prose, &caption->event);
    float both = event + height_of(screen, prose, &caption->effect);
    float note = height_of(screen, prose, &screen->note);
    if (both + note > room.h - prose.line && both > event) {
        text_append(&layout.joined, "%s %s", text_chars(&caption->event), caption->effect.chars);
        float joined = height_of(screen, prose, &layout.joined);
        layout.has_effect = joined >= both;
        both = fminf(both, joined);
    }
    bool is_too_long = both + note > room.h && !screen->request.path;
    if (layout.has_effect || is_too_long) text_clear(&layout.joined);
    layout.has_effect &= !is_too_long;
    layout.height = (is_too_long ? event : both) + note;
    if (is_wide && growth == 1 && layout.height <= 2 * prose.line) layout.prose.line = 42;
    return layout;
}

float run_caption_height(RunScreen *screen, Rect room)
{
    CaptionLayout layout = lay_out(screen, room);
    text_deinit(&layout.joined);
    return fmaxf(layout.height, room.h);
}

/* A reply to the user's action stands in a frame, so that it is not taken for a part of the story. */
static void draw_note(RunScreen *screen, Prose prose, Point at)
{
    Diagram *page = &screen->surface->page;
    TraceText note = live_text(&screen->note);
    if (screen->event.size > 0) {
        Rect rect = {at.x, at.y, prose_width(screen->surface, prose, note),
                     height_of(screen, prose, &screen->note)};
        diagram_object(page, OBJECT_SHAPE, HOST_NONE, "message");
        draw_rect(&page->list, rect_inset(rect, -8, 0), 8, page->colors.raised,
                  stroke_solid(page->colors.text, 2));
    } else {
        prose.color = page->colors.text2;
    }
    prose_draw(screen->surface, prose, at, note);
}

void run_caption_draw(RunScreen *screen, Rect room)
{
    const Caption *caption = &screen->caption;
    const Theme *colors = &screen->surface->page.colors;
    CaptionLayout layout = lay_out(screen, room);
    const Text *first = layout.joined.size > 0 ? &layout.joined : &caption->event;
    float top = room.y + (room.w > WIDE_ROOM ? 10.0F : 0);
    Point at = {room.x, fmaxf(fminf(top, rect_bottom(room) - layout.height), FIGURE_AREA.y)};
    prose_draw(screen->surface, layout.prose, at, live_text(first));
    at.y += height_of(screen, layout.prose, first);
    if (layout.has_effect) {
        Color emphasis = caption->is_harmful ? colors->danger_text : colors->text;
        prose_draw_emphasized(screen->surface, layout.prose, at, live_text(&caption->effect),
                              emphasis);
        at.y += height_of(screen, layout.prose, &caption->effect);
    }
    draw_note(screen, layout.prose, at);
    text_deinit(&layout.joined);
}

void run_choices_draw(RunScreen *screen, Rect room)
{
    LessonQuestion question = open_question(screen);
    bool is_wide = room.w > WIDE_ROOM;
    float row = room.h / fmaxf((float)question.count, 1);
    Text label = {0};
    for (uint32_t i = 0; i < question.count; i++) {
        Rect rect = is_wide ? rect_column(room, i, question.count, CHOICE_GAP)
                            : rect_inset(rect_take_top(&room, row), 0, 2);
        text_clear(&label);
        text_append(&label, "**%u.** %.*s", i + 1, (int)question.choices[i].size,
                    question.choices[i].chars);
        if (screen->ui->hands) text_append(&label, " (**%u**)", screen->ui->hands[i]);
        Prose prose = {TEXT_SIZE_LABEL, 24, rect.w - 20, FONT_SANS_MEDIUM, COLOR_NONE};
        bool fits = is_wide && height_of(screen, prose, &label) < rect.h;
        option_draw(screen->surface, rect, live_text(&label),
                    fits      ? prose.size
                    : is_wide ? RUN_TEXT_MIN
                              : TEXT_SIZE_DENSE,
                    screen->ui->hands_at == (int)i + 1);
        hit_add(&screen->surface->hits, rect, LESSON_CHOOSE, i + 1);
    }
    text_deinit(&label);
}
