/* app_bench.c -- see app_bench.h. */
#include "tests/viz/app_bench.h"

#include "viz/scene/markup.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

const char bench_lesson[] =
    "title 'Try'\n"
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s' }\n"
    "step 'Birth'\n"
    "c:create()\n"
    "wait '4s'\n"
    "step 'The question'\n"
    "say 'Now.'\n"
    "predict { 'What?', choices = { 'this', 'that' }, answer = 2 }\n"
    "say 'It was that.'\n"
    "wait '5s'\n"
    "step 'The end'\n"
    "wait '1s'\n";

void bench_load(Bench *bench, const char *source)
{
    static const AppOptions options = {.source.seed = 3};
    Error err = {{0}};
    memset(bench, 0, sizeof(*bench));
    bool ok = source_open_script(&bench->app.source, "try.lua", source, strlen(source),
                                 &options.source, &err);
    if (!ok) printf("\n  %s\n", err.text);
    CU_ASSERT_TRUE_FATAL(ok);
    bench->log = tmpfile();
    CU_ASSERT_PTR_NOT_NULL_FATAL(bench->log);
    bench->app.log = bench->log;
    app_start(&bench->app, &options);
    app_resize(&bench->app, 1920, 1080, 1);
}

void bench_open(Bench *bench, const char *source)
{
    bench_load(bench, source);
    run_open(&bench->app);
}

void bench_open_at(Bench *bench, const char *source, SimTime time)
{
    bench_open(bench, source);
    go(bench, time);
}

void bench_close(Bench *bench)
{
    fclose(bench->log);
    app_close(&bench->app);
}

size_t bench_save(const Bench *bench, char *path)
{
    ByteWriter bytes = {0};
    trace_write(bench->app.source.trace, &bytes);
    int file = mkstemp(path);
    CU_ASSERT_TRUE_FATAL(file >= 0);
    FILE *stream = fdopen(file, "wb");
    fwrite(bytes.bytes, 1, bytes.size, stream);
    fclose(stream);
    size_t size = bytes.size;
    bytes_deinit(&bytes);
    return size;
}

void frame(Bench *bench)
{
    TextMetrics metrics = draw_metrics_plain();
    app_frame(&bench->app, &metrics);
}

void go(Bench *bench, SimTime time)
{
    App *app = &bench->app;
    source_run(&app->source, time);
    if (app_shows(app, &run_screen_kind)) {
        run_read_to(app, (Moment){trace_count(app->source.trace), source_end(&app->source)});
        run_seek(app, time);
    } else {
        play_jump(app, time);
    }
    frame(bench);
}

void finish_command(Bench *bench)
{
    while (bench->app.run.pending.action) run_pass_time(&bench->app, 0, NULL);
    frame(bench);
}

void bench_command(Bench *bench, uint32_t action, HostId host)
{
    app_select(&bench->app, host);
    act(bench, action, 0);
    finish_command(bench);
}

void bench_undo(Bench *bench)
{
    press_with(bench, 'z', MODIFIER_CTRL);
    finish_command(bench);
}

void bench_play(Bench *bench, uint32_t wall_ms)
{
    for (uint32_t ms = 0; ms < wall_ms; ms += 10) {
        while (run_has_work(&bench->app)) run_pass_time(&bench->app, 0, NULL);
        run_pass_time(&bench->app, 10, NULL);
    }
    frame(bench);
}

void bench_paste(Bench *bench, const char *text)
{
    app_input(&bench->app, &(Input){.kind = INPUT_KEY, .key = KEY_PASTE, .pasted = text});
}

bool bench_says(Bench *bench, const char *words)
{
    RunScreen *screen = &bench->app.run.screen;
    Content content = {0};
    Text all = {0};
    frame(bench);
    work_notice_content(&bench->app.lesson.screen, &content);
    run_screen_content(screen, &content);
    if (bench->app.ui.has_panel) details_content(screen, &content);
    for (uint32_t i = 0; i < content.items.count; i++) {
        markup_plain(live_text(&content.items.items[i].text), &all);
        text_append(&all, " %s\n", text_chars(&content.items.items[i].value));
    }
    bool is_found = strstr(text_chars(&all), words) != NULL;
    content_deinit(&content);
    text_deinit(&all);
    return is_found;
}

void act(Bench *bench, uint32_t action, int64_t argument)
{
    shell_act(bench->app.shell, (Hit){.action = action, .argument = argument});
    frame(bench);
}

const Hit *find_hit(const Bench *bench, uint32_t action, int64_t argument)
{
    const HitList *hits = bench->app.shell->drawn.hits;
    return hits ? hit_find(hits, action, argument) : NULL;
}

void press_with(Bench *bench, uint32_t key, uint32_t modifiers)
{
    app_input(&bench->app, &(Input){.kind = INPUT_KEY, .key = key, .modifiers = modifiers});
    frame(bench);
}

void press(Bench *bench, uint32_t key)
{
    press_with(bench, key, 0);
}

void type(Bench *bench, const char *chars)
{
    for (; *chars; chars++) {
        Input input = {.kind = INPUT_TEXT};
        input.text[0] = *chars;
        app_input(&bench->app, &input);
    }
    frame(bench);
}

void click(Bench *bench, Point at, uint32_t button)
{
    Input input = {.kind = INPUT_MOUSE_DOWN, .button = button, .buttons = button, .at = at};
    app_input(&bench->app, &input);
    input.kind = INPUT_MOUSE_UP;
    input.buttons = 0;
    app_input(&bench->app, &input);
    frame(bench);
}

void click_on(Bench *bench, uint32_t action, int64_t argument)
{
    frame(bench);
    const Hit *hit = find_hit(bench, action, argument);
    CU_ASSERT_PTR_NOT_NULL_FATAL(hit);
    click(bench, rect_center(hit->rect), BUTTON_LEFT);
}

void drag_along(Bench *bench, const Point *points, size_t count)
{
    Input input = {.kind = INPUT_MOUSE_DOWN,
                   .button = BUTTON_LEFT,
                   .buttons = BUTTON_LEFT,
                   .at = points[0],
                   .from = points[0]};
    app_input(&bench->app, &input);
    for (size_t i = 1; i < count; i++) {
        input = (Input){.kind = INPUT_MOUSE_MOVE,
                        .buttons = BUTTON_LEFT,
                        .at = points[i],
                        .from = points[0],
                        .by = {points[i].x - points[i - 1].x, points[i].y - points[i - 1].y},
                        .is_drag = true};
        app_input(&bench->app, &input);
        frame(bench);
    }
}

void drop(Bench *bench, Point from, Point at)
{
    Input input = {
        .kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = at, .from = from, .is_drag = true};
    app_input(&bench->app, &input);
    frame(bench);
}

Point place(const Bench *bench, HostId host)
{
    const Hit *hit = hit_find(&bench->app.lesson.screen.surface.hits, RUN_SELECT, host);
    CU_ASSERT_PTR_NOT_NULL_FATAL(hit);
    return rect_center(hit->rect);
}

const char *said(Bench *bench)
{
    rewind(bench->log);
    size_t size = fread(bench->said, 1, sizeof(bench->said) - 1, bench->log);
    bench->said[size] = '\0';
    return bench->said;
}

ProcessStatus status(const Bench *bench, HostId host)
{
    return bench->app.model.state.hosts.items[host].status;
}
