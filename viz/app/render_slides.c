/* render_slides.c -- still frames of a run: numbered PNG or SVG files, or the pages of one PDF. */
#include "viz/app/render.h"

#include "viz/app/course_entry.h"
#include "viz/app/render_shots.h"
#include "viz/app/warnings.h"
#include "viz/os/progress.h"
#include "viz/os/report.h"

#include <math.h>
#include <string.h>

#define MOMENTS_MAX 300u

typedef struct Slides {
    App *app;
    const Options *options;
    Painter *painter;
    Document *pdf; /* NULL if each frame becomes a separate file */
    uint32_t page_count;
    Text description; /* of the current frame's figure */
    Progress progress;
    Error err;
} Slides;

/* Exports the current frame. `index` and `count` determine the number in its file name. */
static bool add(Slides *slides, uint32_t index, uint32_t count)
{
    App *app = slides->app;
    const LessonScreen *screen = &app->lesson.screen;
    Color background = theme_get(app->ui.theme)->stage;
    render_frame(app, slides->painter);
    text_clear(&slides->description);
    if (app->list.figure_end > app->list.figure_first)
        description_write(&app_still(app)->description, " ", &slides->description);
    const char *description = text_chars(&slides->description);
    if (slides->pdf) {
        document_add_page(slides->pdf, &app->list, background, description);
        progress_show(&slides->progress, "slide %u", ++slides->page_count);
        return true;
    }
    Text name = {0};
    options_picture_name(slides->options->pictures.output, index, count, &name);
    bool ok = render_save(slides->painter, &app->list, background, description, slides->options,
                          name.chars, &slides->err);
    if (ok && slides->options->wants_moment)
        report_print(stdout, "%s  t = %.6f s\n", name.chars, (double)app->time / 1e9);
    else if (ok && run_is_shown(app) && !app->lab)
        report_print(stdout, "%s  beat %u  t = %.3f s  %s\n", name.chars, app->run.screen.step + 1,
                     (double)app->time / 1e9, run_screen_episode(&app->run.screen)->label);
    else if (ok && screen->beat == screen->beats.count)
        report_print(stdout, "%s  end card\n", name.chars);
    else if (ok) report_print(stdout, "%s  beat %u\n", name.chars, screen->beat + 1);
    text_deinit(&name);
    return ok;
}

/* --- a lesson --- */

static bool add_shot(void *state)
{
    Slides *slides = state;
    lesson_screen_finish(&slides->app->lesson.screen);
    return add(slides, 0, 1);
}

/* With `title`, the page is that of a course, and not of the lesson. */
static void add_title_page(Slides *slides, const char *title)
{
    App *app = slides->app;
    CoursePlace *place = &app->lesson.screen.course, kept = *place;
    if (title[0]) *place = (CoursePlace){0};
    if (title[0]) snprintf(place->heading, sizeof(place->heading), "%s", title);
    draw_clear(&app->list);
    title_page_frame(&app->list, &app->lesson.screen, app->ui.width, app->ui.height);
    document_add_page(slides->pdf, &app->list, theme_get(app->ui.theme)->stage, "");
    slides->page_count++;
    *place = kept;
}

static bool add_pages(Slides *slides, BeatRange range)
{
    App *app = slides->app;
    if (!shots_check_script(app, &slides->err)) return false;
    if (slides->options->beat == 0 && slides->page_count == 0) add_title_page(slides, "");
    return shots_walk(app, range, true, add_shot, slides, &slides->err);
}

/* Exports the selected beats of a lesson: as PDF pages, or as one numbered image of the final frame of each beat. */
static bool add_beats(Slides *slides)
{
    App *app = slides->app;
    BeatRange range = shots_range(app, slides->options);
    if (slides->pdf) return add_pages(slides, range);
    bool has_beats = app->lesson.screen.beats.count > 0 || slides->options->beat == CLI_END_CARD;
    for (uint32_t beat = range.first; has_beats && beat <= range.last; beat++) {
        lesson_go_to(app, beat);
        turn_try_examples(app);
        lesson_finish_beat(app);
        if (!shots_check_try(app, &slides->err) || !add(slides, beat, range.last - range.first + 1))
            return false;
    }
    return shots_check_script(app, &slides->err);
}

/* --- a walkthrough --- */

static bool add_steps(Slides *slides)
{
    App *app = slides->app;
    const Options *options = slides->options;
    BeatRange range = shots_range(app, options);
    uint32_t count = range.last - range.first + 1;
    if (options->beat_time != SIM_TIME_NEVER) {
        run_seek(app, options->beat_time);
        warnings_show_time(app, "--beat", options->beat_time);
        return shots_check_script(app, &slides->err) && add(slides, 0, 1);
    }
    if (count > MOMENTS_MAX)
        return error_set(&slides->err,
                         "%s would need %u slides, and the limit is %u; choose times with --at, or "
                         "a part with --beat A..B",
                         options->file, count, MOMENTS_MAX);
    bool ok = shots_check_script(app, &slides->err);
    for (uint32_t step = range.first; ok && step <= range.last; step++) {
        run_go_to(app, step, true);
        ok = add(slides, step, count);
    }
    return ok;
}

/* --- moments of a run --- */

static bool add_time(Slides *slides, SimTime wanted, uint32_t index, uint32_t count)
{
    SimTime time = source_reach(&slides->app->source, wanted);
    if (!render_check_script(slides->app, time, &slides->err)) return false;
    slides->app->run.screen.is_loading = false;
    play_jump(slides->app, time);
    if (wanted == SIM_TIME_MAX) run_complete(slides->app);
    warnings_show_time(slides->app, "--at", wanted);
    render_frame(slides->app, slides->painter);
    return render_check_names(slides->app, &slides->err) && add(slides, index, count);
}

static bool add_times(Slides *slides)
{
    const char *times = slides->options->pictures.times;
    uint32_t count = options_picture_count(times);
    bool ok = count > 0 || error_set(&slides->err,
                                     "--at requires one or more times, as in --at 12.5,14.25s,end");
    Text word = {0};
    for (uint32_t i = 0; i < count && ok; i++) {
        SimTime time = 0;
        times += strspn(times, ",");
        text_clear(&word);
        text_append_bytes(&word, times, (uint32_t)strcspn(times, ","));
        times += word.size;
        ok = text_parse_time(text_chars(&word), &time, &slides->err) &&
             add_time(slides, time, i, count);
    }
    text_deinit(&word);
    return ok;
}

static bool add_moments(Slides *slides)
{
    App *app = slides->app;
    Moments moments;
    bool ok = moments_find(&moments, app, slides->options, SIM_TIME_MAX, &slides->err) &&
              render_check_script(app, moments.until, &slides->err);
    uint32_t count = moments.records.count + moments.episodes.count;
    if (ok && count > MOMENTS_MAX)
        ok = error_set(&slides->err,
                       "%s would need %u slides, and the limit is %u; choose times with --at, or a "
                       "part with --from and --until",
                       slides->options->file, count, MOMENTS_MAX);
    /* If a limit, such as that on virtual time, has cut the run short, an extra last slide says so. */
    bool is_limited = app->source.limit.text[0] != '\0';
    if (ok && count == 0 && !is_limited) ok = add_time(slides, moments.until, 0, 1);
    for (uint32_t i = 0; ok && i < count; i++) {
        moments_show(&moments, app, i);
        ok = add(slides, i, count + is_limited);
    }
    if (ok && is_limited) ok = add_time(slides, SIM_TIME_MAX, count, count + 1);
    moments_deinit(&moments);
    return ok && render_check_names(app, &slides->err);
}

/* Hides all but the figure of a beat, or of a run, for an SVG export. Without --size, also
 * fits the image to that figure. */
static void keep_figure_only(App *app, Options *options)
{
    if (options->beat != CLI_END_CARD && !options->app.has_tab) {
        lesson_set_bare(app, FIGURE_AREA);
        if (!options->has_size) {
            options->width = (int)ceilf(figure_frame(FIGURE_AREA).w);
            options->height = (int)ceilf(figure_frame(FIGURE_AREA).h);
        }
    }
}

/* Saves the PDF, if there is one and nothing has failed, and returns the exit status. */
static int finish(Slides *slides, bool ok, const char *title)
{
    const char *output = slides->options->pictures.output;
    progress_clear(&slides->progress);
    if (ok && slides->pdf) {
        document_set_title(slides->pdf, title);
        ok = document_save(slides->pdf, output, &slides->err);
        if (ok)
            report_print(stdout, "%s  %u slide%s\n", output, slides->page_count,
                         slides->page_count == 1 ? "" : "s");
    }
    text_deinit(&slides->description);
    document_destroy(slides->pdf);
    painter_destroy(slides->painter);
    return ok ? 0 : render_fail(&slides->err);
}

int render_slides(App *app, const Options *given)
{
    Options options = *given;
    Slides slides = {.app = app, .options = &options, .progress = progress_begin()};
    if (options.pictures.format == RENDER_SVG) keep_figure_only(app, &options);
    slides.painter = render_begin(app, &options);
    if (options.pictures.format == RENDER_PDF) slides.pdf = document_create_pdf(slides.painter);
    app->ui.paused = true;
    bool ok = options.wants_moment
                  ? (options.pictures.times ? add_times(&slides) : add_moments(&slides))
              : run_is_shown(app) && !app->lab ? add_steps(&slides)
                                               : add_beats(&slides);
    lesson_bind_screen(app);
    return finish(&slides, ok, lesson_screen_title(&app->lesson.screen).chars);
}

/* --- a course --- */

/* Free play and the assignment have no slides. The first lesson draws the title page, with the title of the course. */
static bool add_entry(Slides *slides, const CourseFile *course, uint32_t index)
{
    const Options *options = slides->options;
    const char *path = text_chars(&course->scenarios.items[index].path);
    const CourseScenario *scenario = &course->scenarios.items[index];
    if (scenario->is_assignment) return true;
    if (scenario->is_shipped && free_play_is_named(text_chars(&scenario->name))) return true;
    App *app = slides->app = app_create(path, &options->app, &slides->err);
    bool ok = app && course_entry_select(app, course, index, &slides->err);
    if (ok) {
        bool is_lesson = lesson_show(app, 0);
        if (!is_lesson) run_open(app);
        render_attach(app, options, slides->painter);
        app->ui.paused = true;
        if (is_lesson && slides->page_count == 0) add_title_page(slides, course->syllabus.title);
        ok = is_lesson ? add_beats(slides) : add_steps(slides);
    }
    app_destroy(&slides->app);
    return ok;
}

int render_course(const Options *options)
{
    Slides slides = {.options = options, .progress = progress_begin()};
    CourseFile course = {0};
    Text path = {0};
    course_file_find(options->file, &path);
    bool ok =
        (options->pictures.format == RENDER_PDF ||
         error_set(&slides.err, "%s is a course, which is exported as one PDF; add -o slides.pdf",
                   options->file)) &&
        course_file_read(&course, text_chars(&path), &slides.err);
    slides.painter = ok ? render_begin(NULL, options) : NULL;
    if (slides.painter) slides.pdf = document_create_pdf(slides.painter);
    for (uint32_t i = 0; ok && i < course.scenarios.count; i++) ok = add_entry(&slides, &course, i);
    ok = ok &&
         (slides.page_count > 0 ||
          error_set(&slides.err, "%s lists only free play or the assignment, which have no slides",
                    options->file));
    int status = finish(&slides, ok, course.syllabus.title);
    course_file_deinit(&course);
    text_deinit(&path);
    return status;
}
