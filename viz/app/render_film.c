/* render_film.c -- a film of a lesson's beats, of the steps of a run, or of a run between two times.
 *
 * The run is played once without painting, which gives the length of the film, and once more for its
 * frames. A GIF has a pass between these, for samples of its colours. */
#include "viz/app/render.h"

#include "sim/base/hash/hash.h"
#include "viz/app/render_shots.h"
#include "viz/app/render_subtitles.h"
#include "viz/os/ffmpeg.h"
#include "viz/os/interrupt.h"
#include "viz/os/progress.h"
#include "viz/os/report.h"
#include "viz/scene/markup.h"

#include <string.h>

#define LENGTH_MINUTES_MAX 30u
#define LENGTH_MS_MAX      (LENGTH_MINUTES_MAX * 60000u)
#define SAMPLE_COUNT       40u

typedef enum FilmPass { PASS_MEASURE, PASS_SAMPLE, PASS_WRITE } FilmPass;

typedef struct Recorder {
    App *app;
    const Options *options;
    Painter *painter;
    BeatRange beats; /* the first and last beat (or walkthrough step) that the video shows */
    Moments moments; /* the time range and narration that a video between two times shows */

    FilmPass pass;
    uint32_t ms, length_ms; /* the video's length so far in this playthrough, and its total */
    uint32_t next_sample_ms, sent_ms;
    uint64_t painted; /* a hash of the draw list painted last, to skip unchanged frames */
    Text cue;
    Subtitles subtitles;
    Ffmpeg ffmpeg;
    Progress progress;
    Error err;
} Recorder;

/* --- frames --- */

static uint64_t hash_list(const DrawList *list)
{
    uint64_t hash = hash_bytes(HASH_START, list->items.items, list->items.count * sizeof(DrawItem));
    hash = hash_bytes(hash, list->points.items, list->points.count * sizeof(Point));
    hash = hash_bytes(hash, list->chars.items, list->chars.count);
    return hash_bytes(hash, list->colors.items, list->colors.count * sizeof(Color));
}

/* Paints the current frame unless it equals the last one. Returns whether it has changed. */
static bool paint(Recorder *recorder)
{
    App *app = recorder->app;
    render_frame(app, recorder->painter);
    uint64_t hash = hash_list(&app->list);
    if (hash == recorder->painted) return false;
    recorder->painted = hash;
    painter_paint(recorder->painter, &app->list, theme_get(app->ui.theme)->stage);
    return true;
}

static const uint32_t *pixels_of(const Recorder *recorder)
{
    int width, height, pitch;
    return painter_pixels(recorder->painter, &width, &height, &pitch);
}

static bool send(Recorder *recorder, uint32_t ms)
{
    recorder->sent_ms = ms;
    return ffmpeg_add_frame(&recorder->ffmpeg, pixels_of(recorder), ms, &recorder->err);
}

/* Adds the current frame, with the subtitle recorder->cue, to the film for at least `ms`. */
static bool show(Recorder *recorder, uint32_t ms)
{
    uint32_t begin = recorder->ms;
    recorder->ms += (ms + FFMPEG_FRAME_MS - 1) / FFMPEG_FRAME_MS * FFMPEG_FRAME_MS;
    if (interrupt_signal) return false;
    if (recorder->ms > LENGTH_MS_MAX)
        return error_set(&recorder->err,
                         "the film would be longer than %u minutes; choose a part with %s",
                         LENGTH_MINUTES_MAX,
                         recorder->options->wants_moment ? "--from and --until" : "--beat A..B");
    if (recorder->pass == PASS_MEASURE) return true;
    if (recorder->pass == PASS_SAMPLE) {
        if (recorder->ms <= recorder->next_sample_ms) return true;
        recorder->next_sample_ms = recorder->ms + recorder->length_ms / SAMPLE_COUNT;
        return !paint(recorder) ||
               ffmpeg_add_sample(&recorder->ffmpeg, pixels_of(recorder), &recorder->err);
    }
    progress_bar(&recorder->progress, begin, recorder->length_ms,
                 text_file_name(recorder->options->pictures.output));
    subtitles_show(&recorder->subtitles, text_chars(&recorder->cue), begin);
    return !paint(recorder) || send(recorder, begin);
}

/* --- a lesson --- */

static void read_lesson(Recorder *recorder)
{
    text_clear(&recorder->cue);
    subtitles_of_lesson(&recorder->app->lesson.screen, recorder->app->run.screen.lab,
                        &recorder->cue);
}

/* Films a beat's animation, and then holds its last frame until the subtitle can have been read. Any pause for reading
 * before the animation shortens this hold, by at most half. */
static bool play_shot(void *state)
{
    Recorder *recorder = state;
    LessonScreen *screen = &recorder->app->lesson.screen;
    while (!lesson_screen_has_ended(screen)) {
        if (recorder->pass == PASS_WRITE) read_lesson(recorder);
        if (!show(recorder, FFMPEG_FRAME_MS)) return false;
        lesson_screen_pass_time(screen, FFMPEG_FRAME_MS);
    }
    lesson_screen_finish(screen);
    read_lesson(recorder);
    uint32_t ms = subtitles_reading_ms(&recorder->cue),
             waited = lesson_screen_has_turn(screen) ? 0 : screen->waited;
    return show(recorder, ms - (waited < ms / 2 ? waited : ms / 2));
}

/* --- a walkthrough --- */

/* Sets the subtitle to the first line of the walkthrough's caption. Call it while a step's still picture is shown,
 * because during playback the numbers in the caption change with each frame. */
static void read_step(Recorder *recorder)
{
    RunScreen *screen = &recorder->app->run.screen;
    text_clear(&recorder->cue);
    run_caption_read(screen);
    markup_plain(trace_text(text_chars(&screen->caption.event)), &recorder->cue);
}

/* Holds the still picture of a walkthrough step for its reading time, with its two-line caption as the subtitle. */
static bool hold_step(Recorder *recorder, uint32_t step)
{
    const Text *effect = &recorder->app->run.screen.caption.effect;
    run_go_to(recorder->app, step, true);
    read_step(recorder);
    if (effect->size > 0) text_append(&recorder->cue, "\n");
    markup_plain(trace_text(text_chars(effect)), &recorder->cue);
    return show(recorder, subtitles_reading_ms(&recorder->cue));
}

static bool play_step_of_walkthrough(Recorder *recorder, uint32_t step)
{
    App *app = recorder->app;
    const RunScreen *screen = &app->run.screen;
    run_go_to(app, step, true);
    if (step + 1 == screen->steps.count) return hold_step(recorder, step);
    if (app->ui.question_open && !hold_step(recorder, step)) return false;
    read_step(recorder);
    run_play_step(app, step);
    while (screen->step == step) {
        play_pass_over(app);
        if (run_screen_slot(screen)) read_step(recorder);
        if (!show(recorder, FFMPEG_FRAME_MS)) return false;
        run_pass_time(app, FFMPEG_FRAME_MS, NULL);
    }
    return true;
}

static bool play_walkthrough(Recorder *recorder)
{
    bool ok = true;
    array_clear(&recorder->app->answers);
    for (uint32_t step = recorder->beats.first; ok && step <= recorder->beats.last; step++)
        ok = play_step_of_walkthrough(recorder, step);
    return ok;
}

/* --- moments of a run --- */

/* Films a part of a run as the window plays it. */
static bool play_moments(Recorder *recorder)
{
    App *app = recorder->app;
    SimTime until = recorder->moments.until;
    array_clear(&app->answers);
    run_read_to(app, (Moment){trace_last_at(app->source.trace, until), until});
    run_seek(app, recorder->moments.from);
    for (bool is_last = false; !is_last;) {
        is_last = app->time >= until && !app->ui.question_open;
        app->ui.paused = false;
        text_clear(&recorder->cue);
        run_caption_read(&app->run.screen);
        moments_describe(&recorder->moments, app, &recorder->cue);
        uint32_t reading = subtitles_reading_ms(&recorder->cue);
        if (!show(recorder, is_last                 ? reading
                            : app->ui.question_open ? 2 * reading
                                                    : FFMPEG_FRAME_MS))
            return false;
        play_pass_over(app); /* an open question has been shown long enough to read its choices */
        run_pass_time(app, FFMPEG_FRAME_MS, NULL);
        if (app->time > until) run_seek(app, until);
    }
    return true;
}

/* --- the passes --- */

static bool play(Recorder *recorder, FilmPass pass)
{
    recorder->pass = pass;
    recorder->ms = 0;
    recorder->painted = 0;
    recorder->progress = progress_begin();
    if (recorder->options->wants_moment) return play_moments(recorder);
    if (run_is_shown(recorder->app) && !recorder->app->lab) return play_walkthrough(recorder);
    return shots_walk(recorder->app, recorder->beats, pass == PASS_MEASURE, play_shot, recorder,
                      &recorder->err);
}

static bool measure(Recorder *recorder)
{
    App *app = recorder->app;
    Error *err = &recorder->err;
    bool ok;
    if (!recorder->options->wants_moment) {
        recorder->beats = shots_range(app, recorder->options);
        ok = shots_check_script(app, err);
    } else {
        ok = moments_find(&recorder->moments, app, recorder->options,
                          (SimSpan)LENGTH_MS_MAX * SIM_MS, err) &&
             render_check_script(app, recorder->moments.until, err);
    }
    ok = ok && play(recorder, PASS_MEASURE);
    recorder->length_ms = recorder->ms;
    if (ok) render_frame(app, recorder->painter);
    return ok && render_check_names(app, err);
}

static bool write_film(Recorder *recorder, const char *subtitles_name)
{
    const Options *options = recorder->options;
    RenderFormat ending = options->pictures.format;
    FilmFormat format = ending == RENDER_MP4    ? FILM_MP4
                        : ending == RENDER_WEBM ? FILM_WEBM
                                                : FILM_GIF;
    Error *err = &recorder->err;
    interrupt_catch();
    if (!ffmpeg_open(&recorder->ffmpeg, options->pictures.output, format, options->width,
                     options->height, err) ||
        (format == FILM_GIF && !play(recorder, PASS_SAMPLE)) || !play(recorder, PASS_WRITE))
        return false;
    uint32_t last_ms = recorder->ms - FFMPEG_FRAME_MS;
    if (recorder->sent_ms < last_ms && !send(recorder, last_ms)) return false;
    const Text *vtt = &recorder->subtitles.vtt;
    subtitles_show(&recorder->subtitles, "", recorder->ms);
    return !interrupt_signal && ffmpeg_finish(&recorder->ffmpeg, err) &&
           file_write(subtitles_name, vtt->chars, vtt->size, err);
}

int render_film(App *app, const Options *options)
{
    const char *output = options->pictures.output;
    Recorder recorder = {.app = app, .options = options};
    Text vtt = {0};
    text_append(&vtt, "%.*s.vtt", (int)(strrchr(output, '.') - output), output);
    recorder.painter = render_begin(app, options);
    bool ok = output_check_own(vtt.chars, subtitles_are_own, &recorder.err) && measure(&recorder) &&
              write_film(&recorder, vtt.chars);
    ffmpeg_close(&recorder.ffmpeg);
    progress_clear(&recorder.progress);
    if (ok)
        report_print(stdout, "%s  %.2f s\n%s  subtitles\n", output, recorder.ms / 1000.0,
                     vtt.chars);
    else if (interrupt_signal) error_set(&recorder.err, "interrupted; %s was not written", output);
    text_deinit(&vtt);
    text_deinit(&recorder.cue);
    subtitles_deinit(&recorder.subtitles);
    moments_deinit(&recorder.moments);
    painter_destroy(recorder.painter);
    int status = ok ? 0 : render_fail(&recorder.err);
    return !ok && interrupt_signal ? 128 + interrupt_signal : status;
}
