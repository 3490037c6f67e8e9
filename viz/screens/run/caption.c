/* caption.c -- the text below the figure, and the choices of a question. */
#include "viz/screens/run/parts.h"

#include "sim/trace/record.h"
#include "viz/scene/choice.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"
#include "viz/screens/lesson/screen.h"

#define WIDE_ROOM  600.0F
#define CHOICE_GAP 8.0F
#define FIRST_HINT "Click a node for its menu, or drag across the picture to cut the network."
#define TOUCH_HINT "Tap a node for its menu, or Cut to split the network."
#define HINT_DELAY ((SimSpan)2 * SIM_SEC) /* the time to read the result of a failover */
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
        if (record.u.EXPECT.held) continue;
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

/* When clients are served again and a node is still down, suggests to a newcomer what to try next. */
static void append_next_step(RunScreen *screen)
{
    const Model *model = screen->source->model;
    const Episode *episode = run_screen_episode(screen);
    if (episode->kind != EPISODE_RECOVERY || model->time < episode->begin.time + HINT_DELAY) return;
    for (uint32_t host = 0; host < model->hosts.count && screen->caption.effect.size == 0; host++) {
        if (user_action_is_enabled(RUN_RESTART, model, screen->ui, (HostId)host) &&
            !state_runs_node(&model->state.hosts.items[host]))
            text_append(
                &screen->caption.effect, "Next, %s *%s* and restart it, or cut the network.",
                run_screen_is_upright(screen) ? "tap" : "click", panel_host(model, (HostId)host));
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
}

void run_caption_read(RunScreen *screen)
{
    const Model *model = screen->source->model;
    const Episode *episode = run_screen_episode(screen);
    const SlotWalk *slot = run_screen_slot(screen);
    Caption *caption = &screen->caption;
    *caption = (Caption){caption->event, caption->effect, .reason = caption->reason};
    text_clear(&caption->reason);
    if (screen->is_loading) {
        text_clear(&caption->event);
        text_clear(&caption->effect);
        text_append(&caption->event, "%s", screen->status);
    } else if (slot) slot_walk_caption(slot, model, &caption->event, &caption->effect);
    else if ((screen->is_slide || episode->kind == EPISODE_END) &&
             model->state.seq == episode->shown.seq && model->time == episode->shown.time)
        episodes_caption_of(screen->episodes, screen->steps.items[screen->step].episode,
                            &model->state, caption);
    else episodes_caption_at(screen->episodes, &model->state, model->time, caption);
    if (screen->ui->question_open) text_clear(&caption->effect);
    text_clear(&screen->note);
    bool is_preview = read_preview(screen);
    if (is_preview) text_append(&screen->note, "%s", text_chars(&screen->event));
    else read_note(screen);
    if (is_preview || screen->note.size > 0 || screen->ui->question_open)
        text_clear(&caption->reason);
}

void run_caption_simplify(RunScreen *screen)
{
    bool has_meter = screen->protocol.meter.kind != METER_NONE;
    if (run_screen_episode(screen)->kind == EPISODE_OUTAGE ||
        (has_meter && run_screen_is_upright(screen)))
        text_clear(&screen->caption.reason);
    screen->caption.is_harmful = false;
    append_next_step(screen);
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
    if (caption->reason.size > 0) content_add(content, CONTENT_TEXT, live_text(&caption->reason));
    if (screen->note.size > 0)
        content_add(content, has_problem ? CONTENT_WARNING : CONTENT_NOTE,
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

/* The fonts of a caption's three lines, and the height of all its text. A note replaces the third line. */
typedef struct CaptionFit {
    Prose event, effect, reason;
    float height;
} CaptionFit;

static Prose prose_of(float size, Rect room, Color color)
{
    return (Prose){size, roundf(size * 1.28F), room.w, FONT_SANS_MEDIUM, color};
}

/* Returns the largest fonts in which the caption fits `room`, or else the largest with which it has the fewest lines. A
 * phone has no third line, because the figure needs the room; the web page shows that line as HTML. */
static CaptionFit fit(RunScreen *screen, Rect room)
{
    /* From 22 px, names are drawn as nodes. From 17.1 px, code has at least 16 px. With the last sizes, four lines fit.
     * Free play uses them because a higher caption would move the buttons; other runs only to avoid a fifth line. */
    static const float wide[][3] = {{25, 25, 19}, {23, 23, 19},    {22, 22, 19},
                                    {22, 20, 18}, {22, 19, 17.1F}, {18.1F, 17.1F, 17.1F}};
    static const float narrow[][3] = {{18.1F, 18.1F, 0}, {17.1F, 17.1F, 0}};
    const Theme *colors = &screen->surface->page.colors;
    const Caption *caption = &screen->caption;
    bool is_wide = room.w > WIDE_ROOM;
    CaptionFit best = {.height = INFINITY};
    size_t count = is_wide ? ARRAY_LENGTH(wide) : ARRAY_LENGTH(narrow);
    for (size_t i = 0; i < count && best.height > room.h; i++) {
        if (i == ARRAY_LENGTH(wide) - 1 && !screen->is_endless &&
            best.height <= 4 * best.event.line)
            break;
        const float *sizes = is_wide ? wide[i] : narrow[i];
        CaptionFit next = {prose_of(sizes[0], room, colors->text),
                           prose_of(sizes[1], room, colors->text),
                           .reason = prose_of(sizes[2], room, colors->text2)};
        next.height = height_of(screen, next.event, &caption->event) +
                      height_of(screen, next.effect, &caption->effect) +
                      height_of(screen, is_wide ? next.reason : next.effect, &screen->note) +
                      (is_wide ? height_of(screen, next.reason, &caption->reason) : 0);
        if (next.height <= room.h || !is_wide || next.height < best.height - next.reason.line / 2)
            best = next;
    }
    return best;
}

float run_caption_height(RunScreen *screen, Rect room)
{
    return fmaxf(fit(screen, room).height, room.h);
}

void run_caption_draw(RunScreen *screen, Rect room)
{
    const Caption *caption = &screen->caption;
    const Theme *colors = &screen->surface->page.colors;
    CaptionFit fonts = fit(screen, room);
    Point at = {room.x, fmaxf(fminf(room.y, rect_bottom(room) - fonts.height), FIGURE_AREA.y)};
    prose_draw(screen->surface, fonts.event, at, live_text(&caption->event));
    at.y += height_of(screen, fonts.event, &caption->event);
    prose_draw_emphasized(screen->surface, fonts.effect, at, live_text(&caption->effect),
                          caption->is_harmful ? colors->danger_text : colors->text);
    at.y += height_of(screen, fonts.effect, &caption->effect);
    if (fonts.reason.size > 0)
        prose_draw(screen->surface, fonts.reason, at, live_text(&caption->reason));
    fonts.effect.color = colors->text2;
    prose_draw(screen->surface, fonts.reason.size > 0 ? fonts.reason : fonts.effect, at,
               live_text(&screen->note));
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
        option_draw(screen->surface, rect, live_text(&label), fits ? prose.size : TEXT_SIZE_DENSE,
                    screen->ui->hands_at == (int)i + 1);
        hit_add(&screen->surface->hits, rect, LESSON_CHOOSE, i + 1);
    }
    text_deinit(&label);
}
