/* start.c -- see start.h. */
#include "viz/screens/start/control/start.h"

#include "viz/app/overview.h"
#include "viz/app/progress_file.h"
#include "viz/app/work_folder.h"
#include "viz/os/files.h"
#include "viz/os/new_scenario.h"
#include "viz/os/wrong_file.h"

#include <errno.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#define NOT_A_RUN "%s cannot be opened; choose a scenario (.lua) or a trace"
#define HEAD_SIZE 4096u

static bool is_in_group(const Scenario *scenario, const char *group)
{
    return strcmp(text_chars(&scenario->group), group) == 0;
}

static void mark_as_lab(Text *title)
{
    Text marked = {0};
    text_append(&marked, "Lab: %s", text_chars(title));
    text_deinit(title);
    *title = marked;
}

void start_init(Start *start, Shell *shell, uint64_t seed, const char *progress_path)
{
    *start = (Start){.screen = {.progress = progress_file_read(progress_path)},
                     .shell = shell,
                     .seed = seed,
                     .window = START_GRID};
    text_append(&start->progress_path, "%s", progress_path);
    scenarios_list(&start->scenarios);
    for (uint32_t i = 0; i < start->scenarios.count; i++) {
        Scenario *scenario = &start->scenarios.items[i];
        uint32_t number = course_number(text_chars(&scenario->path));
        if (scenario_position(scenario) == course_get()->count) continue;
        if (course_get()->lessons[course_position(number)].is_lab) mark_as_lab(&scenario->title);
        start->lessons[number] = scenario;
        start->screen.titles[number] = text_chars(&scenario->title);
    }
    start_show_home(start, start->screen.progress.lesson > 0 ? START_CONTINUE : START_TOUR, 0);
    shell_push(shell, &start_screen_kind, start, &start->dirty);
}

void start_deinit(Start *start)
{
    start_close_screens(start, true);
    app_destroy(&start->cluster);
    course_file_deinit(&start->playing);
    start_screen_deinit(&start->screen);
    scenarios_deinit(&start->scenarios);
    text_deinit(&start->progress_path);
    text_deinit(&start->path);
    draw_deinit(&start->list);
}

/* --- pages --- */

void start_show_home(Start *start, StartAction focus, int64_t argument)
{
    start->screen.page = START_HOME;
    start->screen.has_work = start_has_work(start);
    start_screen_arrange(&start->screen, focus, argument);
}

void start_show_chapter(Start *start, uint32_t index)
{
    const CourseChapter *chapter = &course_get()->chapters[index];
    const CourseLesson *lesson = &course_get()->lessons[chapter->first],
                       *last = lesson + chapter->count - 1;
    while (lesson < last && start->screen.progress.is_done[lesson->number]) lesson++;
    start->screen.page = START_COURSE;
    start_screen_arrange(&start->screen, START_LESSON, lesson->number);
}

void start_show_course(Start *start, StartAction focus)
{
    start->screen.page = START_COURSE;
    start_screen_arrange(&start->screen, focus, 0);
}

void start_show_shipped(Start *start, StartPage page)
{
    const char *group = page == START_INCIDENTS ? "incidents" : "examples";
    StartScreen *screen = &start->screen;
    start_screen_clear_entries(screen);
    for (uint32_t i = 0; page == START_NEW && scenario_template(i); i++) {
        StartEntry entry = {.kind = ENTRY_TEMPLATE};
        text_append(&entry.title, "A minimal %s", scenario_template(i)->name);
        text_append(&entry.path, "%s", scenario_template(i)->name);
        array_push(NULL, &screen->entries, entry);
    }
    for (uint32_t i = 0; i < start->scenarios.count; i++) {
        const Scenario *scenario = &start->scenarios.items[i];
        if (!is_in_group(scenario, group)) continue;
        StartEntry entry = {.kind = ENTRY_SHIPPED};
        text_append(&entry.title, "%s", text_chars(&scenario->title));
        text_append(&entry.path, "%s", text_chars(&scenario->path));
        array_push(NULL, &screen->entries, entry);
    }
    if (screen->entries.count == 0)
        error_set(&screen->message, "No %s were found; reinstall Slotscope.", group);
    screen->page = page;
    start_screen_arrange(screen, START_ENTRY, 0);
}

/* --- choices --- */

/* Shows the error on the start screen. Only two lines fit, so the path in the message is shortened to its file name. */
bool start_refuse(Start *start, const Error *err)
{
    const char *path = text_chars(&start->path), *rest = err->text;
    Text text = {0};
    for (const char *at = strstr(rest, path); at && *path; at = strstr(rest, path)) {
        text_append(&text, "%.*s%s", (int)(at - rest), rest, text_file_name(path));
        rest = at + strlen(path);
    }
    text_append(&text, "%.*s", (int)strcspn(rest, "\n"), rest);
    error_set(&start->screen.message, "%s", text_chars(&text));
    text_deinit(&text);
    start->dirty = true;
    return false;
}

static void choose(Start *start, const char *path)
{
    text_clear(&start->path);
    text_append(&start->path, "%s", path);
    start->screen.message = (Error){{0}};
    start->dirty = true;
}

static bool is_named_scenario(const char *path)
{
    const char *dot = strrchr(path, '.');
    return dot && strcasecmp(dot, ".lua") == 0;
}

/* The tour and the lecture take their parts from lessons that the learner can also play whole, so they assign none. */
static bool select_entry(Start *start, Error *err)
{
    const CourseFile *course = &start->playing;
    for (uint32_t i = 0; !start->is_shipped_course && i < course->scenarios.count; i++) {
        if (course_file_is_same_lesson(course, start->entry, i))
            array_push(NULL, &start->run->lesson.assigned, course_file_part(course, i));
    }
    start->run->file.is_watched = false; /* a new version would have other beats */
    return course_entry_select(start->run, course, start->entry, err);
}

/* Opens start->path. A lesson opens at `beat`, or at its first one if it no longer has that many beats. */
static bool open_run(Start *start, uint32_t beat, bool is_entry)
{
    AppOptions options = {.source = {.seed = start->seed,
                                     .is_default_seed = !start->is_seed_given,
                                     .reads_lazily = true},
                          .shell = start->shell};
    Error err = {{0}};
    const char *path = text_chars(&start->path);
    if (!is_entry) course_file_deinit(&start->playing);
    if (strcmp(text_file_name(path), FREE_PLAY_FILE) == 0 &&
        scenario_origin(path) != SCENARIO_OWN) {
        memcpy(options.source.settings, start->setup, sizeof(start->setup));
        options.source.setting_count = start->setup_count;
    }
    App *app = app_create(path, &options, &err);
    /* Unless the file is a trace or is named *.lua, say that it is not a run instead of reporting a Lua error. */
    if (!app && !is_named_scenario(path) && access(path, R_OK) == 0 && !file_holds_trace(path))
        error_set(&err, NOT_A_RUN, path);
    if (!app) return start_refuse(start, &err);
    LearnerStore store = work_folder_store(&start->progress_path);
    const LessonScreen *screen = &app->lesson.screen;
    app->log = start->log;
    app->lesson.is_ungraded =
        is_entry && start->is_shipped_course && !free_play_is_source(&app->source);
    if (!app->lesson.is_ungraded) learner_attach(app, &store);
    start_adopt_run(start, app);
    if (is_entry && !select_entry(start, &err)) {
        start_close_screens(start, false);
        start->screen.message = err;
        return false;
    }
    app_present(app, beat);
    if (is_entry && start->is_shipped_course && free_play_is_source(&app->source))
        free_play_introduce(app);
    if (app_shows(app, &lesson_screen_kind) && screen->beat == screen->beats.count && !is_entry)
        lesson_go_to(app, 0);
    return true;
}

bool start_choose_lesson(Start *start, uint32_t number, uint32_t beat)
{
    if (!start->lessons[number]) {
        error_set(&start->screen.message, "Lesson %u was not found; reinstall Slotscope.", number);
        return false;
    }
    choose(start, text_chars(&start->lessons[number]->path));
    return open_run(start, beat, false);
}

bool start_choose_free_play(Start *start, const char *file)
{
    Text path = {0};
    bool is_found = scenario_find_shipped(file, &path, NULL);
    if (is_found) choose(start, path.chars);
    else error_set(&start->screen.message, "%s was not found; reinstall Slotscope.", file);
    text_deinit(&path);
    return is_found && open_run(start, 0, false);
}

bool start_choose_entry(Start *start, uint32_t index, uint32_t beat)
{
    start->entry = index;
    choose(start, text_chars(&start->playing.scenarios.items[index].path));
    return open_run(start, beat, true);
}

bool start_choose_course(Start *start, const char *name)
{
    Text path = {0};
    course_file_deinit(&start->playing);
    bool is_found = course_file_find(name, &path);
    start->is_shipped_course = strcmp(text_chars(&path), name) != 0;
    bool is_read =
        course_file_read(&start->playing, is_found ? path.chars : name, &start->screen.message);
    text_deinit(&path);
    if (!is_read) course_file_deinit(&start->playing);
    return is_read && start_choose_entry(start, 0, 0);
}

bool start_create_scenario(Start *start, const char *from)
{
    const char *name = text_file_name(from);
    Text stem = {0}, path = {0};
    NewScenario created = {0};
    text_append(&stem, "my-%.*s", (int)strcspn(name, "."), name);
    output_propose_scenario(stem.chars, &path);
    bool is_open = new_scenario_create(&created, path.chars, from, &start->screen.message) &&
                   start_choose_file(start, path.chars);
    if (is_open) script_input_introduce(start->run, created.editor_error.text);
    new_scenario_deinit(&created);
    text_deinit(&stem);
    text_deinit(&path);
    return is_open;
}

/* Rejects a file whose beginning shows that it is no scenario or trace. A .lua file may have NUL bytes (UTF-16). */
static bool check_contents(const char *path, Error *err)
{
    Text head = {0};
    file_read_head(path, HEAD_SIZE, &head);
    bool is_binary = memchr(text_chars(&head), '\0', head.size) != NULL;
    text_deinit(&head);
    return wrong_file_check(path, err) &&
           (!is_binary || is_named_scenario(path) || file_holds_trace(path) ||
            error_set(err, NOT_A_RUN, path));
}

bool start_choose_file(Start *start, const char *path)
{
    struct stat about;
    Error err = {{0}};
    Text course = {0};
    choose(start, path);
    /* Use the stored copy of the path: the argument can point into the file chooser's list, which is replaced below. */
    path = text_chars(&start->path);
    if (stat(path, &about) != 0) {
        error_set(&err, "%s cannot be read: %s", path, strerror(errno));
    } else if (S_ISDIR(about.st_mode)) {
        if (overview_is_folder(path))
            return start_open_folder(start, &err) || start_refuse(start, &err);
        start_show_folder(start, path);
        return false;
    } else if (!S_ISREG(about.st_mode) || about.st_size == 0) {
        error_set(&err, "%s is %s; choose a scenario (.lua) or a trace", path,
                  S_ISREG(about.st_mode) ? "empty" : "not a regular file");
    } else if (course_file_find(path, &course)) {
        bool is_open = start_choose_course(start, course.chars);
        text_deinit(&course);
        return is_open;
    } else if (check_contents(path, &err)) {
        return open_run(start, 0, false);
    }
    return start_refuse(start, &err);
}
