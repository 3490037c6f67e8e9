/* main.c -- build/beats: runs the checks of checks.h on every beat of a lesson.
 *
 *   build/beats FILE [--seeds N] [--set NAME=VALUE]...
 *   build/beats FILE --strip BEAT PREFIX    writes PREFIX-1.png to PREFIX-9.png: the motion of a beat,
 *                                           after its open question. Beat 0 is the end card.
 *
 * Exit status: 0 if all checks pass, 1 if one fails, 2 for a wrong call. */
#include "tests/beats/checks.h"

#include "sim/base/hash.h"
#include "sim/trace/record.h"
#include "viz/draw/transform.h"
#include "viz/sdl/painter.h"
#include "viz/ui/rect.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define KEYCAP_SIZE  18.0f /* the smallest text of the screen */
#define STRIP_FRAMES 9u

static const struct {
    int width, height;
} sizes[] = {{1920, 1080}, {1024, 768}, {1280, 720}};

void report(Checker *checker, const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    uint32_t beat = checker->app->lesson.screen.beat + 1;
    uint64_t hash = hash_u64(hash_bytes(HASH_START, text, strlen(text)), beat);
    for (uint32_t i = 0; i < checker->reported.count; i++) {
        if (checker->reported.items[i] == hash) return;
    }
    array_push(NULL, &checker->reported, hash);
    checker->failures++;
    printf("%s, seed %u, beat %u%s: %s\n", text_file_name(checker->file), (unsigned)checker->seed,
           beat, checker->state, text);
}

/* Draws the present frame in all sizes. */
static void check_frame(Checker *checker, const char *state)
{
    App *app = checker->app;
    checker->state = state;
    app->lesson.screen.elapsed = MOTION_MS_MAX;
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        app_resize(app, sizes[i].width, sizes[i].height, 1);
        app_frame(app, checker->metrics);
        Transform fit = transform_fit(LESSON_GRID, (Rect){0, 0, app->ui.width, app->ui.height});
        check_texts(checker, &app->list, transform_rect(fit, LESSON_GRID), KEYCAP_SIZE * fit.scale);
        checker->frames++;
    }
    if (app->lesson.screen.figure_scale < 1)
        report(checker, "the text is too long; shorten it or split the beat");
}

static FigureKind kind_of(const App *app, const Beat *beat)
{
    TraceRecord record = {0};
    if (beat->figure > 0) trace_get(app->source.trace, beat->figure, &record);
    return beat->figure > 0 ? record.u.FIGURE.kind : FIGURE_CLUSTER;
}

static void check_still(Checker *checker, const Diagram *still, const Beat *beat)
{
    check_texts(checker, &still->list, rect_inset(FIGURE_AREA, -FIGURE_BLEED, -2), TEXT_SIZE_SMALL);
    check_shapes(checker, still);
    check_facts(checker, still, kind_of(checker->app, beat));
}

/* The stills between which the motion passes. */
static void check_motion(Checker *checker, const Beat *beat)
{
    LessonScreen *screen = &checker->app->lesson.screen;
    const Motion *motion = &screen->motion;
    Diagram still = {0};
    checker->state = ", in motion";
    if (motion->ms > MOTION_MS_MAX || (motion->steps.count > 1 && motion->ms < 1000))
        report(checker, "it lasts %u ms", motion->ms);
    for (uint32_t i = 0; i < motion->steps.count; i++) {
        motion_still(&still, &screen->source, motion->shot, motion->steps.items[i].to);
        check_still(checker, &still, beat);
    }
    diagram_deinit(&still);
}

static void check_prediction(Checker *checker, uint32_t index, bool is_first_theme)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    const Beat *beat = &screen->beats.items[index];
    LessonQuestion question = lesson_question(screen, beat->question);
    if (beat->kind == BEAT_QUESTION) {
        check_frame(checker, ", open");
        check_still(checker, &screen->motion.to, beat);
        check_marks(checker, &screen->motion.to, question.text);
        if (is_first_theme && checker->seed == 1) check_question(checker, index);
    }
    if (question.answer == 0) report(checker, "no choice is correct");
    for (uint32_t choice = 1; choice <= question.count; choice++) {
        if (question.reasons[choice - 1].size == 0)
            report(checker, "choice %u has no reason", choice);
        array_clear(&screen->predictions);
        array_push(NULL, &screen->predictions,
                   ((Prediction){.question = beat->question, .choice = (int)choice}));
        check_frame(checker, ", answered");
    }
}

static void check_beat(Checker *checker, uint32_t index, bool is_first_theme)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    Beat beat = screen->beats.items[index];
    TraceRecord record;
    array_clear(&screen->predictions);
    lesson_go_to(app, index);
    if (beat.question) check_prediction(checker, index, is_first_theme);
    check_frame(checker, "");
    check_still(checker, &screen->motion.to, &beat);
    trace_get(app->source.trace, beat.begin.seq, &record);
    if (!beat.question) check_marks(checker, &screen->motion.to, record.u.SAY.text);
    if (!is_first_theme) return;
    if (checker->seed == 1) check_playback(checker, index);
    check_motion(checker, &beat);
}

static void check_lesson(Checker *checker)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    checker->state = "";
    if (screen->failure) report(checker, "%s", screen->failure);
    for (int theme = 0; theme < THEME_COUNT; theme++) {
        app->ui.theme = (ThemeName)theme;
        for (uint32_t beat = 0; beat < screen->beats.count; beat++)
            check_beat(checker, beat, theme == 0);
        lesson_go_to(app, screen->beats.count);
        check_frame(checker, " (the end card)");
    }
    checker->state = "";
    if (app->model.state.expect_failed > 0)
        report(checker, "an expectation of the script has failed");
    check_remote(checker);
}

static bool write_strip(Checker *checker, Painter *painter, uint32_t beat, const char *prefix)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    Error err = {{0}};
    lesson_go_to(app, beat - 1);
    for (uint32_t i = 1; i <= (beat > 0 ? STRIP_FRAMES : 1); i++) {
        char name[512];
        if (i == 2) lesson_answer(app, 1);
        app_frame(app, checker->metrics);
        bool is_open = beat > 0 && lesson_screen_shot(screen).is_open;
        screen->elapsed =
            is_open ? MOTION_MS_MAX : lesson_screen_duration(screen) * i / STRIP_FRAMES;
        app_frame(app, checker->metrics);
        painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
        snprintf(name, sizeof(name), "%s-%u.png", prefix, i);
        if (!painter_save_png(painter, name, &err)) return false;
    }
    return true;
}

static int refuse(const char *text)
{
    fprintf(stderr, "beats: %s\n", text);
    return 2;
}

int main(int argc, char **argv)
{
    static App app;
    static const char usage[] =
        "usage: beats FILE [--seeds N] [--set NAME=VALUE]... [--strip BEAT PREFIX]";
    AppOptions options = {0};
    Error err = {{0}};
    uint32_t seeds = 1, strip = 0;
    const char *prefix = NULL;
    for (int i = 2; i < argc; i += 2) {
        char *value = i + 1 < argc ? argv[i + 1] : NULL,
             *equals = value ? strchr(value, '=') : NULL;
        if (value && strcmp(argv[i], "--seeds") == 0) {
            seeds = (uint32_t)strtoul(value, NULL, 10);
        } else if (equals && strcmp(argv[i], "--set") == 0) {
            *equals = '\0';
            options.source.settings[options.source.setting_count++] =
                (ScriptSetting){value, equals + 1};
        } else if (value && i + 2 < argc && strcmp(argv[i], "--strip") == 0) {
            strip = (uint32_t)strtoul(value, NULL, 10);
            prefix = argv[++i + 1];
        } else {
            return refuse(usage);
        }
    }
    if (argc < 2) return refuse(usage);
    Painter *painter = painter_create(1280, 720, 1, &err);
    if (!painter) return refuse(err.text);
    TextMetrics metrics = painter_metrics(painter);
    Checker checker = {.app = &app, .metrics = &metrics, .file = argv[1]};
    for (checker.seed = 1; checker.seed <= seeds; checker.seed++) {
        options.source.seed = checker.seed;
        if (!app_open(&app, argv[1], &options, &err)) return refuse(err.text);
        app_resize(&app, 1280, 720, 1);
        if (!lesson_show(&app, 0)) return refuse("the scenario has no beats");
        lesson_complete(&app);
        if (prefix && !write_strip(&checker, painter, strip, prefix))
            return refuse("a picture cannot be written");
        if (!prefix) check_lesson(&checker);
        app_close(&app);
    }
    if (!prefix)
        printf("%s: %u frames, %u failures\n", text_file_name(argv[1]), checker.frames,
               checker.failures);
    array_deinit(NULL, &checker.reported);
    painter_destroy(painter);
    return checker.failures > 0;
}
