/* desktop.c -- a window without a display; see desktop.h. */
#include "tests/viz/desktop.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

Desktop desktop;

const char *desktop_path(const char *name)
{
    snprintf(desktop.path, sizeof(desktop.path), "%s/%s", desktop.folder, name);
    return desktop.path;
}

const char *desktop_put_bytes(const char *name, const char *bytes, size_t size)
{
    FILE *file = fopen(desktop_path(name), "wb");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    /* NOLINTNEXTLINE(clang-analyzer-unix.Stream): the assertion ends the test */
    CU_ASSERT_EQUAL(fwrite(bytes, 1, size, file), size);
    fclose(file);
    return desktop.path;
}

const char *desktop_put(const char *name, const char *text)
{
    return desktop_put_bytes(name, text, strlen(text));
}

static uint64_t clock_ms(void *state)
{
    (void)state;
    return desktop.ms++;
}

void desktop_open_window(void)
{
    desktop.shell = (Shell){.metrics = draw_metrics_plain(),
                            .window = {0, 0, 1280, 720},
                            .scale = 1,
                            .is_still = true,
                            .has_buttons = true,
                            .wall.milliseconds = clock_ms};
    start_init(&desktop.start, &desktop.shell, 1, desktop.progress);
}

void desktop_begin(void)
{
    desktop = (Desktop){.folder = "/tmp/slotscope-start-XXXXXX"};
    CU_ASSERT_PTR_NOT_NULL_FATAL(mkdtemp(desktop.folder));
    snprintf(desktop.progress, sizeof(desktop.progress), "%s/state/progress", desktop.folder);
    desktop_open_window();
}

void desktop_end(void)
{
    static const char *const patterns[] = {"*/*/*", "*/*", "*", ".[a-z]*/*", ".[a-z]*"};
    shell_deinit(&desktop.shell);
    for (size_t i = 0; i < ARRAY_LENGTH(patterns); i++) {
        glob_t found;
        if (glob(desktop_path(patterns[i]), 0, NULL, &found) != 0) continue;
        for (size_t k = 0; k < found.gl_pathc; k++) remove(found.gl_pathv[k]);
        globfree(&found);
    }
    CU_ASSERT_EQUAL(rmdir(desktop.folder), 0); /* no temporary file is left */
}

void desktop_pass(uint32_t frames)
{
    for (uint32_t i = 0; i < frames; i++) {
        desktop.ms += 100;
        shell_work(&desktop.shell);
    }
}

bool desktop_give(Input input)
{
    shell_input(&desktop.shell, &input);
    shell_work(&desktop.shell);
    return desktop.start.run && shell_shown(&desktop.shell).self == desktop.start.run;
}

bool desktop_key(uint32_t code)
{
    return desktop_give((Input){.kind = INPUT_KEY, .key = code});
}

void desktop_close_run(void)
{
    shell_return_to(&desktop.shell, &desktop.start);
}

Hit desktop_focus(void)
{
    return desktop.start.screen.controls.items.items[desktop.start.screen.focus];
}

bool desktop_shows(const char *part)
{
    Text dump = {0};
    draw_dump(shell_frame(&desktop.shell), &dump);
    bool has = strstr(text_chars(&dump), part) != NULL;
    text_deinit(&dump);
    return has;
}
