/* main.c -- build/beats: runs the checks of checks.h on every beat of a lesson or a walkthrough.
 *
 *   build/beats FILE [--seeds N] [--set NAME=VALUE]...
 *   build/beats FILE --faults N [--share K] [--pictures PREFIX]
 *                                           faults by hand instead: share K of N, or with 1 all cases.
 *                                           It can write a picture of each case that fails.
 *   build/beats FILE --area portrait|narrow [--pictures PREFIX]
 *                                           only the figures, as a page lays them out on a phone. It can
 *                                           write the last frame of each beat. Also with --faults and --strip.
 *   build/beats FILE --area all             the lesson screen and both of these areas, from one run
 *   build/beats FILE --bands any|planned    the bands of the cluster figure at each episode instead
 *   build/beats FILE --labels FIRST         the labels of a walkthrough instead, from seed FIRST on
 *   build/beats FILE --screen FIRST         the whole run screen instead, from seed FIRST on. With --damaged as
 *                                           the last option, one frame breaks each rule.
 *   build/beats FILE --pictures PREFIX      also writes the last frame of each beat, and prints its description.
 *                                           Of a lab, it only draws the goals: the checks are those of lessons.
 *   build/beats FILE --times                measures the lesson for the teaching plan instead
 *   build/beats COURSE.txt                  checks the terms of its parts, and measures it for the teaching plan
 *   build/beats FILE --strip BEAT PREFIX    writes PREFIX-1.png to PREFIX-9.png: the motion of a beat,
 *                                           after its open question; of a turn, the scenes of its solution.
 *                                           Beat 0 is the end card.
 *
 * Exit status: 0 if all checks pass, 1 if one fails, 2 for a wrong call. */
#include "tests/beats/checks.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "viz/figures/motion/panels.h"
#include "viz/draw/transform.h"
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

enum { AREA_SCREEN, AREA_NARROW, AREA_PORTRAIT, AREA_COUNT };
static const char *const area_names[AREA_COUNT] = {"", "narrow", "portrait"};

static Rect bare_area(uint32_t area)
{
    return area == AREA_NARROW     ? FIGURE_NARROW
           : area == AREA_PORTRAIT ? FIGURE_PORTRAIT
                                   : (Rect){0};
}

static Rect window_of(uint32_t area)
{
    return area == AREA_SCREEN ? LESSON_GRID : figure_frame(bare_area(area));
}

/* Figures without the lesson screen around them (the narrow and portrait areas) are checked in the first theme only. */
bool use_area(Checker *checker, uint32_t index)
{
    bool exists = index < (checker->app->ui.theme == 0 ? checker->area_count : 1);
    checker->area = checker->first_area + (exists ? index : 0);
    Rect window = window_of(checker->area);
    app_resize(checker->app, (int)window.w, (int)window.h, 1);
    lesson_set_bare(checker->app, bare_area(checker->area));
    return exists;
}

void report(Checker *checker, const char *format, ...)
{
    char text[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    uint32_t beat = (run_is_shown(checker->app) && !checker->app->pause.lesson
                         ? checker->app->run.screen.step
                         : checker->app->lesson.screen.beat) +
                    1;
    uint64_t hash = hash_u64(hash_bytes(HASH_START, text, strlen(text)),
                             (uint64_t)beat * AREA_COUNT + checker->area);
    for (uint32_t i = 0; i < checker->reported.count; i++) {
        if (checker->reported.items[i] == hash) return;
    }
    array_push(NULL, &checker->reported, hash);
    checker->failures++;
    printf("%s%s%s, seed %u, beat %u%s: %s\n", text_file_name(checker->file),
           checker->area == AREA_SCREEN ? "" : ", ", area_names[checker->area],
           (unsigned)checker->seed, beat, checker->state, text);
}

void check_frame(Checker *checker, const char *state)
{
    App *app = checker->app;
    checker->state = state;
    app->lesson.screen.elapsed = MOTION_MS_MAX;
    if (surface_is_bare(&app->lesson.screen.surface)) { /* check_figure checks the texts instead */
        app_frame(app, checker->metrics);
        checker->frames++;
        return;
    }
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        app_resize(app, sizes[i].width, sizes[i].height, 1);
        app_frame(app, checker->metrics);
        Transform fit = transform_fit(LESSON_GRID, (Rect){0, 0, app->ui.width, app->ui.height});
        check_texts(checker, &app->list, transform_rect(fit, LESSON_GRID),
                    (app->lesson.screen.motion.to.is_dense ? TEXT_SIZE_DENSE : KEYCAP_SIZE) *
                        fit.scale);
        checker->frames++;
    }
    if (app->ui.theme == 0) check_terms(checker);
    if (app->lesson.screen.surface.to_room.scale < 1)
        report(checker, "the text is too long; shorten it or split the beat");
}

/* Checks a figure of two panels, each against the moment of the run that the panel shows. */
static void check_panels(Checker *checker, const MotionSource *source, const Diagram *still,
                         const LessonBranch pair[2])
{
    Model *model = source->model;
    Moment now = {model->state.seq, model->time};
    const Beat *beat = &source->beats->items[checker->app->lesson.screen.motion.shot.beat];
    uint32_t split = still->objects.count - 1;
    while (strcmp(still->objects.items[split].name, PANEL_OBJECT) != 0) split--;
    for (uint32_t side = 0; side < 2; side++) {
        if (panels_is_folded(source, pair, beat_text(model->trace, beat), side)) continue;
        Diagram panel = *still;
        Moment moment = pair[side].is_live ? now : pair[side].end;
        if (!panels_find_folded(still)) {
            panel.objects.items += side == 0 ? 0 : split;
            panel.objects.count = side == 0 ? split : still->objects.count - split;
        }
        Description *statements = &panel.description;
        while (statements->statements.items[0].section != side + 1) {
            statements->statements.items++;
            statements->statements.count--;
        }
        while (statements->statements.items[statements->statements.count - 1].section != side + 1)
            statements->statements.count--;
        model_seek_moment(model, moment.seq, moment.time);
        check_facts(checker, &panel, pair[side].kind);
        check_description(checker, &panel, pair[side].kind);
    }
    model_seek_moment(model, now.seq, now.time);
}

/* A phone scales a figure to as little as 0.65, so the lessons and incidents of the site may not use the dense size. */
static float least_text_size(const Checker *checker, const Diagram *still)
{
    bool is_on_site = strstr(checker->file, "lessons/") || strstr(checker->file, "incidents/");
    return still->is_dense && !is_on_site ? TEXT_SIZE_DENSE : TEXT_SIZE_SMALL;
}

static void check_still(Checker *checker, const MotionSource *source, const Diagram *still)
{
    TraceRecord record = {.u.FIGURE.kind = FIGURE_CLUSTER};
    uint64_t figure = source->beats->items[checker->app->lesson.screen.motion.shot.beat].figure;
    if (figure > 0) trace_get(source->model->trace, figure, &record);
    check_texts(checker, &still->list, rect_inset(source->area, -FIGURE_BLEED, -2),
                least_text_size(checker, still));
    check_shapes(checker, still);
    LessonBranch pair[2];
    if (branches_read(&source->index->records, figure, pair)) {
        check_panels(checker, source, still, pair);
        return;
    }
    if (record.u.FIGURE.kind == FIGURE_SEQUENCE && checker->area != AREA_SCREEN)
        check_label_places(checker, still);
    check_facts(checker, still, record.u.FIGURE.kind);
    check_description(checker, still, record.u.FIGURE.kind);
}

/* Checks the duration of the beat's motion, and each still through which the motion passes. */
static void check_motion(Checker *checker, const MotionSource *source)
{
    const Motion *motion = &checker->app->lesson.screen.motion;
    Diagram still = {0};
    checker->state = ", in motion";
    if (motion->ms > MOTION_MS_MAX || (motion->steps.count > 1 && motion->ms < 1000))
        report(checker, "it lasts %u ms", motion->ms);
    for (uint32_t i = 0; i < motion->steps.count; i++) {
        motion_still(&still, source, motion->shot, motion->steps.items[i].to);
        check_still(checker, source, &still);
    }
    diagram_deinit(&still);
}

static void append_objects(Diagram *diagram, const Diagram *part)
{
    for (uint32_t i = 0; i < part->objects.count; i++) {
        DiagramObject object = part->objects.items[i];
        object.first += diagram->list.items.count;
        array_push(NULL, &diagram->objects, object);
    }
    draw_copy(&diagram->list, &part->list, 0, part->list.items.count, TRANSFORM_NONE, 1);
}

void check_figure(Checker *checker, bool with_motion)
{
    const LessonScreen *screen = &checker->app->lesson.screen;
    const MotionSource *source = lesson_screen_source(screen);
    const Beat *beat = &source->beats->items[screen->motion.shot.beat];
    checker->model = source->model;
    checker->index = source->index;
    check_still(checker, source, &screen->motion.to);
    Shot shot = screen->motion.shot;
    Moment moment = shot.is_open ? beat->begin : beat->end;
    TraceText sentence = beat_text(source->model->trace, beat);
    MotionSource switched = *source, widened = *source;
    switched.shows_other_branch = true;
    widened.area = FIGURE_AREA;
    Diagram other = {0}, wide = {0};
    const Diagram *whole = &screen->motion.to;
    if (panels_find_folded(whole)) {
        motion_still(&other, &switched, shot, moment);
        check_still(checker, &switched, &other);
        check_open_half(checker, whole, &other, sentence);
        append_objects(&other, whole); /* the sentence can be about both branches */
        whole = &other;
    }
    if (!beat->question || shot.is_open) check_marks(checker, whole, sentence);
    if (checker->area != AREA_SCREEN) {
        motion_still(&wide, &widened, shot, moment);
        check_subject(checker, whole, &wide, sentence);
    }
    diagram_deinit(&wide);
    diagram_deinit(&other);
    if (with_motion) check_motion(checker, source);
}

static void check_prediction(Checker *checker, uint32_t index, bool is_first_theme)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    const Beat *beat = &screen->beats.items[index];
    LessonQuestion question = lesson_question(screen->source.index, beat->question);
    if (beat->kind == BEAT_QUESTION) {
        check_frame(checker, ", open");
        check_figure(checker, false);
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
    array_clear(&screen->predictions);
    lesson_go_to(app, index);
    if (lesson_screen_has_turn(screen)) {
        check_turn(checker, is_first_theme);
        return;
    }
    for (uint32_t area = 0; use_area(checker, area); area++) {
        array_clear(&screen->predictions);
        lesson_go_to(app, index);
        if (screen->beats.items[index].question) check_prediction(checker, index, is_first_theme);
        check_frame(checker, "");
        if (is_first_theme && checker->seed == 1) check_playback(checker, index);
        check_figure(checker, is_first_theme);
    }
}

static void check_lesson(Checker *checker)
{
    App *app = checker->app;
    LessonScreen *screen = &app->lesson.screen;
    checker->state = "";
    if (screen->failure) report(checker, "%s", screen->failure);
    for (int theme = 0; theme < (surface_is_bare(&screen->surface) ? 1 : THEME_COUNT); theme++) {
        app->shell->theme = app->ui.theme = (ThemeName)theme;
        for (uint32_t beat = 0; beat < screen->beats.count; beat++)
            check_beat(checker, beat, theme == 0);
        lesson_go_to(app, screen->beats.count);
        for (uint32_t area = 0; use_area(checker, area); area++)
            check_frame(checker, " (the end card)");
    }
    checker->state = "";
    if (app->model.state.expect_failed > 0)
        report(checker, "an expectation of the script has failed");
    app->shell->theme = app->ui.theme = (ThemeName)0;
    for (uint32_t area = 0; use_area(checker, area); area++) check_remote(checker);
}

/* Frame 1 is the turn as it begins. The others are the scenes of its solution or of its first case. */
static void show_turn_state(App *app, uint32_t frame)
{
    LessonScreen *screen = &app->lesson.screen;
    bool has_cases = screen->turn.turn.kind == TURN_CARDS;
    turn_complete(app);
    if (frame == 1) lesson_screen_finish(screen);
    if (frame == 2) turn_act(app, has_cases ? TURN_PICK : TURN_SOLVE, 0);
    if (frame == 3 && has_cases) turn_act(app, TURN_REPLAY, 0);
    else if (frame > 2) lesson_screen_pass_time(screen, MOTION_MS_MAX);
    turn_complete(app);
    if (frame == STRIP_FRAMES) lesson_screen_finish(screen);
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
        if (beat > 0 && lesson_screen_has_turn(screen)) show_turn_state(app, i);
        app_frame(app, checker->metrics);
        bool is_open = beat > 0 && lesson_screen_shot(screen).is_open;
        screen->elapsed = is_open || lesson_screen_has_turn(screen)
                              ? MOTION_MS_MAX
                              : lesson_screen_duration(screen) * i / STRIP_FRAMES;
        app_frame(app, checker->metrics);
        painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
        snprintf(name, sizeof(name), "%s-%u.png", prefix, i);
        if (!painter_save_png(painter, name, &err)) return false;
    }
    return true;
}

static bool write_beats(Checker *checker, Painter *painter, const char *prefix)
{
    App *app = checker->app;
    Error err = {{0}};
    for (uint32_t i = 0; i < app->lesson.screen.beats.count; i++) {
        char name[512];
        lesson_go_to(app, i);
        lesson_finish_beat(app);
        app_frame(app, checker->metrics);
        painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
        snprintf(name, sizeof(name), "%s-%02u.png", prefix, i + 1);
        Text description = {0};
        description_write(&app->lesson.screen.motion.to.description, " ", &description);
        printf("%s: %s\n", text_file_name(name), text_chars(&description));
        text_deinit(&description);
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
        "usage: beats FILE [--seeds N] [--set NAME=VALUE]... [--faults N "
        "[--share K] [--pictures PREFIX]] "
        "[--bands any|planned] [--labels FIRST] [--screen FIRST [--damaged]] "
        "[--area portrait|narrow|all] [--times] [--strip BEAT PREFIX]";
    AppOptions options = {0};
    Error err = {{0}};
    uint32_t seeds = 1, strip = 0, labels = 0, screen = 0;
    FaultOptions faults = {0};
    const char *prefix = NULL, *bands = NULL;
    bool measures = false, is_damaged = false;
    uint32_t area = AREA_SCREEN, area_count = 1;
    for (int i = 2; i < argc; i += 2) {
        char *value = i + 1 < argc ? argv[i + 1] : NULL,
             *equals = value ? strchr(value, '=') : NULL;
        if (value && strcmp(argv[i], "--seeds") == 0) {
            seeds = (uint32_t)strtoul(value, NULL, 10);
        } else if (value && strcmp(argv[i], "--faults") == 0) {
            faults.one_in = (uint32_t)strtoul(value, NULL, 10);
        } else if (value && strcmp(argv[i], "--bands") == 0) {
            bands = value;
        } else if (value && strcmp(argv[i], "--labels") == 0) {
            labels = (uint32_t)strtoul(value, NULL, 10);
        } else if (value && strcmp(argv[i], "--screen") == 0) {
            screen = (uint32_t)strtoul(value, NULL, 10);
        } else if (!value && strcmp(argv[i], "--damaged") == 0) {
            is_damaged = true;
        } else if (value && strcmp(argv[i], "--share") == 0) {
            faults.share = (uint32_t)strtoul(value, NULL, 10);
        } else if (value && strcmp(argv[i], "--pictures") == 0) {
            faults.prefix = value;
        } else if (value && strcmp(argv[i], "--area") == 0) {
            if (strcmp(value, "all") == 0) area_count = AREA_COUNT;
            else if (strcmp(value, area_names[AREA_NARROW]) == 0) area = AREA_NARROW;
            else if (strcmp(value, area_names[AREA_PORTRAIT]) == 0) area = AREA_PORTRAIT;
            else return refuse(usage);
        } else if (!value && strcmp(argv[i], "--times") == 0) {
            measures = true;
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
    if (argc < 2 || area + area_count > AREA_COUNT) return refuse(usage);
    Rect size = window_of(area);
    Painter *painter = painter_create((int)size.w, (int)size.h, 1);
    TextMetrics metrics = painter_metrics(painter);
    faults.painter = painter;
    Checker checker = {.app = &app,
                       .metrics = &metrics,
                       .file = argv[1],
                       .first_area = area,
                       .area_count = area_count};
    bool is_course = strstr(argv[1], ".txt") != NULL;
    for (checker.seed = labels > 0   ? labels
                        : screen > 0 ? screen
                                     : 1;
         checker.seed <= seeds; checker.seed++) {
        options.source.seed = checker.seed;
        if (is_course && !check_parts(&checker, &options, &err)) return refuse(err.text);
        if (is_course) continue;
        if (!app_open(&app, argv[1], &options, &err)) return refuse(err.text);
        if (bands) {
            check_bands(&checker, strcmp(bands, "planned") == 0);
            app_close(&app);
            continue;
        }
        use_area(&checker, 0);
        if (!lesson_show(&app, 0)) {
            run_open(&app);
            if (labels > 0) check_labels(&checker);
            else if (screen > 0) check_run_screen(&checker, is_damaged);
            else check_walkthrough(&checker, &options);
            app_close(&app);
            continue;
        }
        if (app.lab && (!faults.prefix || faults.one_in > 0) && !prefix && !measures)
            return refuse("a lab has no beats to check; --pictures draws its goals");
        lesson_complete(&app);
        if (prefix && !write_strip(&checker, painter, strip, prefix))
            return refuse("a picture cannot be written");
        if (faults.prefix && faults.one_in == 0 && !write_beats(&checker, painter, faults.prefix))
            return refuse("a picture cannot be written");
        if (faults.one_in > 0) check_faults(&checker, &faults);
        else if (measures) print_times(&checker);
        else if (!prefix && !app.lab) check_lesson(&checker);
        app_close(&app);
    }
    if (labels > 0) printf("%u labels\n", checker.labels);
    if (bands) printf("%u probes\n", checker.probes);
    if (!prefix && !measures && !is_course)
        printf("%s: %u frames, %u failures\n", text_file_name(argv[1]), checker.frames,
               checker.failures);
    array_deinit(NULL, &checker.reported);
    painter_destroy(painter);
    return checker.failures > 0;
}
