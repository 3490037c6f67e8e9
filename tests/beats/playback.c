/* playback.c -- checks the keys of a presenter's remote control, the replay of a beat, and unanswered questions. */
#include "tests/beats/checks.h"

#include "viz/app/shell/bindings.h"

#include <string.h>

#define TURN_MS 97u

static void press(App *app, uint32_t key)
{
    app_input(app, &(Input){.kind = INPUT_KEY, .key = key});
}

static bool looks_same(const DrawList *list, const Text *expected)
{
    Text dump = {0};
    draw_dump(list, &dump);
    bool is_same = strcmp(text_chars(&dump), text_chars(expected)) == 0;
    text_deinit(&dump);
    return is_same;
}

void check_remote(Checker *checker)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    array_clear(&screen->predictions);
    lesson_go_to(app, 0);
    for (uint32_t beat = 0; beat < screen->beats.count; beat++) {
        /* A task takes one more press for its warning, and an exercise one for each further card. */
        uint32_t cards = screen->turn.turn.cards.count;
        uint32_t most = 2 + (cards > 0 ? cards : lesson_screen_has_turn(screen));
        for (uint32_t presses = 0; presses < most && screen->beat == beat; presses++)
            press(app, KEY_PAGE_DOWN);
        if (screen->beat == beat && lesson_screen_shot(screen).is_open) {
            press(app, KEY_SHIFT | KEY_RIGHT); /* Page Down never skips a question */
            for (int presses = 0; presses < 2 && screen->beat == beat; presses++)
                press(app, KEY_PAGE_DOWN);
        }
        if (screen->beat != beat + 1)
            report(checker, "Page Down does not lead on from beat %u", beat + 1);
    }
    for (uint32_t beat = screen->beats.count; beat > 0; beat--) {
        uint32_t most = 2 + screen->turn.card;
        for (uint32_t presses = 0; presses < most && screen->beat == beat; presses++)
            press(app, KEY_PAGE_UP);
        if (screen->beat != beat - 1)
            report(checker, "Page Up does not lead back to beat %u", beat);
    }
}

static void play(Checker *checker)
{
    while (lesson_is_busy(checker->app)) {
        lesson_pass_time(checker->app, TURN_MS);
        app_frame(checker->app, checker->metrics);
    }
}

/* The caller must have reached the beat by seeking, and drawn its final frame. */
void check_playback(Checker *checker, uint32_t beat)
{
    App *app = checker->app;
    Text sought = {0};
    draw_dump(&app->list, &sought);
    press(app, KEY_RETURN);
    play(checker);
    if (!looks_same(&app->list, &sought)) report(checker, "a replay ends in another frame");

    press(app, 'v');
    app_frame(app, checker->metrics);
    press(app, KEY_ESCAPE); /* closes Details */
    press(app, KEY_ESCAPE);
    app_frame(app, checker->metrics);
    if (!looks_same(&app->list, &sought))
        report(checker, "returning from the run screen leads to another frame");

    press(app, 'm');
    lesson_go_to(app, 0);
    app_frame(app, checker->metrics);
    lesson_go_to(app, beat);
    app_frame(app, checker->metrics);
    if (!looks_same(&app->list, &sought)) report(checker, "reduced motion shows another frame");
    press(app, 'm');
    text_deinit(&sought);
}

/* Writes a copy of the trace that ends at `moment`. */
static void write_past(const Trace *trace, Moment moment, ByteWriter *bytes)
{
    Error err = {{0}};
    trace_write(trace, bytes);
    Trace *copy = trace_read(bytes->bytes, bytes->size, &err);
    uint32_t keyframes = 0;
    while (keyframes < trace_keyframe_count(copy) &&
           trace_keyframe_seq(copy, keyframes) <= moment.seq)
        keyframes++;
    trace_truncate(copy, moment.seq, keyframes, 0, moment.time);
    bytes_deinit(bytes);
    trace_write(copy, bytes);
    trace_destroy(copy);
}

/* Nodes are sampled only while a queue figure is selected. A question that selects one without letting its load run
 * would stand beside idle nodes, or beside the load of the previous beat. */
static void check_question_load(Checker *checker, uint32_t index)
{
    const App *app = checker->app;
    const Beat *beat = &app->lesson.screen.beats.items[index];
    TraceRecord record;
    if (beat->figure == 0 || (index > 0 && beat[-1].figure == beat->figure)) return;
    trace_get(app->source.trace, beat->figure, &record);
    if (record.u.FIGURE.kind != FIGURE_QUEUE) return;
    Records samples =
        records_between(&app->index.records, TRACE_LOAD_SAMPLED, beat->figure, beat->begin.seq);
    while (records_take_last(&samples, &record)) {
        if (record.u.LOAD_SAMPLED.executed > 0) return;
    }
    report(checker, "the question's figure appears before its load; keep the previous figure, or "
                    "run the load backstage after this one");
}

/* Checks that the unanswered question, which the caller has drawn, looks and reads the same in a trace that
 * ends there. */
void check_question(Checker *checker, uint32_t beat)
{
    static App past;
    const App *app = checker->app;
    ByteWriter bytes = {0};
    Text open = {0}, stated = {0}, stated_then = {0};
    Error err = {{0}};
    check_question_load(checker, beat);
    draw_dump(&app->lesson.screen.surface.figure, &open);
    description_write(&app_still(checker->app)->description, " ", &stated);
    write_past(app->source.trace, app->lesson.screen.beats.items[beat].begin, &bytes);
    memset(&past, 0, sizeof(past));
    if (source_open_trace(&past.source, "past", (const char *)bytes.bytes, bytes.size, &err)) {
        app_start(&past, &(AppOptions){.theme = app->ui.theme});
        app_resize(&past, 1280, 720, 1);
        lesson_set_bare(&past, app->lesson.screen.surface.bare_area);
        lesson_show(&past, beat);
        past.lesson.screen.elapsed = MOTION_MS_MAX;
        app_frame(&past, checker->metrics);
        if (!looks_same(&past.lesson.screen.surface.figure, &open))
            report(checker, "the open question shows something of the future");
        description_write(&app_still(&past)->description, " ", &stated_then);
        if (strcmp(text_chars(&stated), text_chars(&stated_then)) != 0)
            report(checker, "the open question's description has something of the future");
        app_close(&past);
    } else {
        report(checker, "%s", err.text);
    }
    bytes_deinit(&bytes);
    text_deinit(&open);
    text_deinit(&stated);
    text_deinit(&stated_then);
}
