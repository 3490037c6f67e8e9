/* folder.c -- the result folder of a sweep, a drill or odds in a page.
 *
 * The player copies the folder into Emscripten's file system, so that an Overview reads it as in the window. Its screen
 * lies on the shell of the page's own run, which is empty and never shown. */
#include "viz/web/web.h"

#include "viz/app/overview.h"

#include <stdio.h>
#include <sys/stat.h>

#define FOLDER "results"

static Overview overview;
static bool is_open;

/* Before page_open_folder. `name` is a path within the folder. */
EXPORT bool page_add_file(const char *name, const char *bytes, uint32_t size)
{
    Text path = {0};
    mkdir(FOLDER, S_IRWXU);
    mkdir(FOLDER "/" DRILL_REPAIRED, S_IRWXU);
    text_append(&path, FOLDER "/%s", name);
    FILE *file = fopen(text_chars(&path), "wb");
    text_deinit(&path);
    if (!file) return false;
    bool ok = fwrite(bytes, 1, size, file) == size;
    return fclose(file) == 0 && ok;
}

/* After page_open. Returns why the folder cannot be shown, or "". */
EXPORT const char *page_open_folder(void)
{
    static Error problem;
    is_open = overview_open(&overview, FOLDER, web_shell(), &problem);
    return problem.text;
}

App *web_folder_run(void)
{
    return overview.run;
}

void web_return_to_folder(void)
{
    if (shell_may_leave(web_shell())) shell_return_to(web_shell(), &overview);
}

bool web_shows_folder(void)
{
    return is_open && shell_top(web_shell()).self == &overview;
}

const ResultsPage *web_results(void)
{
    return web_shows_folder() ? &overview.page : nullptr;
}

void web_folder_set_bare(Rect area)
{
    overview.page.surface.bare_area = area.w > 0 ? area : FIGURE_NARROW;
    if (overview.run && !surface_is_bare(&overview.run->lesson.screen.surface))
        lesson_set_bare(overview.run, FIGURE_AREA);
}

bool drill_repair(DrillScreen *board, const char *folder, Error *err)
{
    (void)board;
    (void)folder;
    return error_set(err, "A page cannot start a drill. Repeat slotscope drill with --repair.");
}

/* Returns the command that the user has asked to copy, once; otherwise "". */
EXPORT const char *page_take_copied(void)
{
    static Text taken;
    text_clear(&taken);
    if (!web_shows_folder()) return "";
    text_append(&taken, "%s", text_chars(&web_shell()->copied));
    text_clear(&web_shell()->copied);
    return text_chars(&taken);
}
