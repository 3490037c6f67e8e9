/* test_start.c -- the start screen, the ways between it and a run, and the saved progress. */
#include "viz/app/navigation.h"
#include "lua/classroom/work/hand_in.h"
#include "viz/app/progress_file.h"
#include "viz/os/files.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

void test_start_suite(void);

static const char with_beats[] = "local c = cluster { primaries = 3, formed = true }\n"
                                 "beat 'One.' wait '10ms' beat 'Two.' wait '10ms'\n"
                                 "beat 'Three.' wait '10ms'\n";
static const char without_beats[] = "local c = cluster { primaries = 3, formed = true }\n"
                                    "predict { 'Which?', choices = { 'a', 'b' }, answer = 1 }\n"
                                    "wait '200ms'\n";

/* A window without a display, whose files are in a temporary folder. */
typedef struct Desktop {
    char folder[40], path[200], progress[80];
    TextMetrics metrics;
    Start start;
    App app;
    Navigation navigation;
} Desktop;

static Desktop desktop;

static const char *path_of(const char *name)
{
    snprintf(desktop.path, sizeof(desktop.path), "%s/%s", desktop.folder, name);
    return desktop.path;
}

static const char *put_bytes(const char *name, const char *bytes, size_t size)
{
    FILE *file = fopen(path_of(name), "wb");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    CU_ASSERT_EQUAL(fwrite(bytes, 1, size, file), size);
    fclose(file);
    return desktop.path;
}

static const char *put(const char *name, const char *text)
{
    return put_bytes(name, text, strlen(text));
}

static void begin(void)
{
    desktop = (Desktop){.folder = "/tmp/slotscope-start-XXXXXX", .metrics = draw_metrics_plain()};
    CU_ASSERT_PTR_NOT_NULL_FATAL(mkdtemp(desktop.folder));
    snprintf(desktop.progress, sizeof(desktop.progress), "%s/state/progress", desktop.folder);
    start_init(&desktop.start, 1, THEME_DARK, desktop.progress);
}

static void end(void)
{
    static const char *const patterns[] = {"*/*/*", "*/*", "*"};
    start_deinit(&desktop.start);
    for (size_t i = 0; i < ARRAY_LENGTH(patterns); i++) {
        glob_t found;
        if (glob(path_of(patterns[i]), 0, NULL, &found) != 0) continue;
        for (size_t k = 0; k < found.gl_pathc; k++) remove(found.gl_pathv[k]);
        globfree(&found);
    }
    CU_ASSERT_EQUAL(rmdir(desktop.folder), 0); /* no temporary file is left */
}

/* --- the start screen --- */

static Destination key(uint32_t code)
{
    return start_input(&desktop.start, &(Input){.kind = INPUT_KEY, .key = code});
}

static Hit focus(void)
{
    return desktop.start.screen.controls.items.items[desktop.start.screen.focus];
}

static bool list_has(const DrawList *list, const char *part)
{
    Text dump = {0};
    draw_dump(list, &dump);
    bool has = strstr(text_chars(&dump), part) != NULL;
    text_deinit(&dump);
    return has;
}

static bool shows(const char *part)
{
    start_frame(&desktop.start, 1280, 720, &desktop.metrics);
    return list_has(&desktop.start.list, part);
}

static uint32_t chosen_lesson(void)
{
    return course_number(text_chars(&desktop.start.path));
}

static uint32_t done_marks(void)
{
    const Diagram *diagram = &desktop.start.screen.diagram;
    uint32_t count = 0;
    start_frame(&desktop.start, 1280, 720, &desktop.metrics);
    for (uint32_t i = 0; i < diagram->objects.count; i++)
        count += strcmp(diagram->objects.items[i].name, "done") == 0;
    return count;
}

static void the_course_lists_every_lesson_once(void)
{
    glob_t found;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/lessons/*.lua", 0, NULL, &found), 0);
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/labs/*.lua", GLOB_APPEND, NULL, &found), 0);
    CU_ASSERT_EQUAL(found.gl_pathc, course_get()->count);
    for (size_t i = 0; i < found.gl_pathc; i++) CU_ASSERT(course_number(found.gl_pathv[i]) > 0);
    CU_ASSERT_EQUAL(course_next(4), 7);
    globfree(&found);
}

static void a_search_finds_a_title_or_a_number(void)
{
    static const struct {
        const char *typed;
        uint32_t number;
    } rows[] = {{"/quorum", 10}, {"#2", 2}, {"13", 13}, {"/HASH s", 4}, {"/zzz", 0}};
    begin();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        for (const char *at = rows[i].typed; *at; at++)
            CU_ASSERT_EQUAL(
                start_input(&desktop.start, &(Input){.kind = INPUT_TEXT, .text = {*at}}),
                DESTINATION_SAME);

        CU_ASSERT_EQUAL(key(KEY_RETURN) == DESTINATION_RUN ? chosen_lesson() : 0, rows[i].number);
    }
    end();
}

static void every_title_is_shown_whole(void)
{
    begin();
    for (uint32_t number = 1; number > 0; number = course_next(number)) {
        const char *title = desktop.start.screen.titles[number];
        CU_ASSERT_TRUE(title && shows(title));
    }
    CU_ASSERT_TRUE(shows("Start: Why a cluster?"));
    CU_ASSERT_FALSE(shows("…"));
    end();
}

static void arrows_follow_the_grid(void)
{
    static const struct {
        uint32_t key, action;
        int64_t argument;
    } rows[] = {
        {KEY_UP, START_CONTINUE, 0}, {KEY_DOWN, START_LESSON, 8},  {KEY_RIGHT, START_LESSON, 8},
        {KEY_DOWN, START_LESSON, 9}, {KEY_LEFT, START_LESSON, 20}, {KEY_END, START_SHOW_FILES, 0},
        {KEY_LEFT, START_EXAM, 0},   {KEY_UP, START_LESSON, 27},   {KEY_ESCAPE, START_CONTINUE, 0}};
    begin();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT_EQUAL(key(rows[i].key), DESTINATION_SAME);

        CU_ASSERT_EQUAL(focus().action, rows[i].action);
        CU_ASSERT_EQUAL(focus().argument, rows[i].argument);
    }
    end();
}

static void a_remote_opens_an_incident(void)
{
    begin();
    for (int i = 0; i < 3; i++) key(KEY_PAGE_UP);
    key(KEY_PAGE_DOWN);
    key('b');

    CU_ASSERT_EQUAL(key(KEY_PAGE_DOWN), DESTINATION_RUN);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&desktop.start.path), "incidents/closed-bus-port"));
    end();
}

static void a_remote_opens_an_example(void)
{
    begin();
    for (int i = 0; i < 4; i++) key(KEY_PAGE_UP);
    key(KEY_PAGE_DOWN);

    CU_ASSERT_EQUAL(key(KEY_PAGE_DOWN), DESTINATION_RUN);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&desktop.start.path), "examples/add-shards"));
    end();
}

static void a_click_hits_in_a_window_of_any_shape(void)
{
    begin();
    start_frame(&desktop.start, 640, 1000, &desktop.metrics);
    Point at = rect_center(hit_find(&desktop.start.screen.controls, START_LESSON, 13)->rect);
    Input click = {.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = {at.x / 2, at.y / 2 + 320}};

    CU_ASSERT_EQUAL(start_input(&desktop.start, &click), DESTINATION_RUN);
    CU_ASSERT_EQUAL(chosen_lesson(), 13);
    end();
}

static void the_chooser_pages_and_returns_to_the_parent(void)
{
    const StartScreen *screen = &desktop.start.screen;
    char name[32];
    begin();
    mkdir(path_of("many"), S_IRWXU);
    for (int i = 10; i < 30; i++) {
        snprintf(name, sizeof(name), "many/%d.lua", i);
        put(name, without_beats);
    }
    start_choose_file(&desktop.start, path_of("many/"));
    CU_ASSERT_FALSE(shows("29.lua"));
    key(KEY_END);
    key(KEY_RETURN);
    CU_ASSERT_TRUE(shows("29.lua"));
    key(KEY_HOME);
    CU_ASSERT_EQUAL(key(KEY_RETURN), DESTINATION_RUN);
    CU_ASSERT_STRING_EQUAL(text_chars(&desktop.start.path), path_of("many/23.lua"));

    key(KEY_BACKSPACE);

    CU_ASSERT_STRING_EQUAL(text_chars(&screen->folder), desktop.folder);
    CU_ASSERT_STRING_EQUAL(text_chars(&screen->entries.items[focus().argument].title), "many");
    end();
}

static void a_wrong_file_gets_a_sentence(void)
{
    static const struct {
        const char *name, *bytes;
        size_t size;
        const char *want;
    } rows[] = {{"photo.png", "\x89PNG\0\0", 6, "photo.png cannot be opened"},
                {"dump.rdb", "REDIS0010\0", 10, "dump.rdb is an RDB file"},
                {"notes.txt", "Buy some tea.", 13, "notes.txt cannot be opened"},
                {"empty.lua", "", 0, "empty.lua is empty"},
                {"typo.lua", "local = 3", 9, "typo.lua:1:"},
                {"absent.lua", NULL, 0, "absent.lua cannot be read"}};
    begin();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const char *path = rows[i].bytes ? put_bytes(rows[i].name, rows[i].bytes, rows[i].size)
                                         : path_of(rows[i].name);

        CU_ASSERT_FALSE(start_choose_file(&desktop.start, path) == DESTINATION_RUN &&
                        start_open_run(&desktop.start, &desktop.app));

        CU_ASSERT_TRUE(shows(rows[i].want));
        CU_ASSERT_FALSE(shows(desktop.folder));
    }
    end();
}

/* --- runs --- */

/* Opens a script under the file name of a lesson. */
static void open_as(uint32_t number, const char *script, uint32_t beat)
{
    const char *name = text_file_name(text_chars(&desktop.start.lessons[number]->path));
    CU_ASSERT_EQUAL_FATAL(start_choose_file(&desktop.start, put(name, script)), DESTINATION_RUN);
    desktop.start.beat = beat;
    CU_ASSERT_TRUE_FATAL(start_open_run(&desktop.start, &desktop.app));
    app_resize(&desktop.app, 1280, 720, 1);
    desktop.app.lesson.is_still = true;
    desktop.app.lesson.screen.elapsed = MOTION_MS_MAX;
    desktop.navigation = navigation_begin(&desktop.start, &desktop.app);
}

static void close_run(void)
{
    navigation_end(&desktop.navigation);
    app_close(&desktop.app);
}

static Destination run_key(uint32_t code)
{
    navigation_input(&desktop.navigation, &(Input){.kind = INPUT_KEY, .key = code});
    return navigation_turn(&desktop.navigation);
}

static Destination run_click(Exit target)
{
    navigation_frame(&desktop.navigation, &desktop.metrics);
    const Hit *hit = hit_find(&desktop.navigation.exits.hits, target, 0);
    if (!hit) return DESTINATION_SAME;
    Point at = rect_center(hit->rect);
    navigation_input(&desktop.navigation,
                     &(Input){.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = at, .from = at});
    return navigation_turn(&desktop.navigation);
}

static void continue_resumes_lesson_and_beat(void)
{
    begin();
    open_as(13, with_beats, 0);
    run_key(KEY_PAGE_DOWN);
    CU_ASSERT_EQUAL(run_click(EXIT_TO_START), DESTINATION_START);
    close_run();
    start_deinit(&desktop.start);

    start_init(&desktop.start, 1, THEME_DARK, desktop.progress);

    CU_ASSERT_TRUE(shows("Continue: Moving one slot"));
    CU_ASSERT_EQUAL(key(KEY_RETURN), DESTINATION_RUN);
    CU_ASSERT_EQUAL(chosen_lesson(), 13);
    open_as(13, with_beats, desktop.start.beat);
    CU_ASSERT_EQUAL(desktop.app.lesson.screen.beat, 1);
    close_run();
    end();
}

static void a_saved_beat_beyond_the_end_does_not_finish_the_lesson(void)
{
    begin();
    open_as(13, with_beats, 50);

    navigation_turn(&desktop.navigation);

    CU_ASSERT_EQUAL(desktop.app.lesson.screen.beat, 0);
    CU_ASSERT_FALSE(desktop.start.screen.progress.is_done[13]);
    close_run();
    end();
}

static void page_down_finishes_a_lesson_and_opens_the_next(void)
{
    begin();
    const CourseLesson *last = &course_get()->lessons[course_get()->count - 1];
    for (uint32_t number = last[-1].number; number > 0; number = course_next(number)) {
        open_as(number, with_beats, 0);
        for (int i = 0; i < 3; i++) {
            CU_ASSERT_FALSE(progress_file_read(desktop.progress).is_done[number]);
            CU_ASSERT_EQUAL(run_key(KEY_PAGE_DOWN), DESTINATION_SAME);
        }
        CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[number]);
        CU_ASSERT_EQUAL(run_key(KEY_PAGE_DOWN),
                        number != last->number ? DESTINATION_RUN : DESTINATION_START);
        CU_ASSERT_EQUAL(chosen_lesson(), last->number);
        close_run();
    }
    CU_ASSERT_EQUAL(done_marks(), 2);
    CU_ASSERT_TRUE(shows("Continue: Why a cluster?"));
    end();
}

static void a_lesson_without_beats_ends_with_the_next_one(void)
{
    begin();
    open_as(5, without_beats, 0);
    navigation_turn(&desktop.navigation);
    CU_ASSERT_FALSE(progress_file_read(desktop.progress).is_done[5]);

    play_advance(&desktop.app, 50);
    CU_ASSERT_TRUE(desktop.app.ui.question_open);
    run_key(KEY_PAGE_DOWN);
    for (int i = 0; i < 100 && !desktop.app.ui.paused; i++) play_advance(&desktop.app, 50);
    navigation_turn(&desktop.navigation);

    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[5]);
    CU_ASSERT_EQUAL(run_click(EXIT_TO_NEXT_LESSON), DESTINATION_RUN);
    CU_ASSERT_EQUAL(chosen_lesson(), 6);
    CU_ASSERT_TRUE(list_has(&desktop.app.list, desktop.start.screen.titles[6]));
    CU_ASSERT_EQUAL(run_key(KEY_PAGE_DOWN), DESTINATION_RUN);
    CU_ASSERT_EQUAL(run_key(KEY_ESCAPE), DESTINATION_START);
    CU_ASSERT_EQUAL(run_key('q'), DESTINATION_QUIT);
    close_run();
    end();
}

static void a_lab_saves_its_goal_and_its_end(void)
{
    begin();
    CU_ASSERT_TRUE(shows("Lab: Create and use a cluster"));
    open_as(25,
            "cluster { primaries = 3 } lab { 'A', 'B' } for _ = 1, 2 do\n"
            "goal { 'Do.', hints = { 'a', 'b' }, solution = 'help', why = 'Done.',\n"
            "  check = function() return true end } end",
            0);
    for (uint32_t goal = 0; goal < 2; goal++) {
        CU_ASSERT_EQUAL(progress_file_read(desktop.progress).beat, goal);
        for (int i = 0; i < 3; i++) lesson_pass_time(&desktop.app, 100);
        run_key(KEY_RETURN);
    }

    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[25]);
    CU_ASSERT_EQUAL(run_key(KEY_PAGE_DOWN), DESTINATION_RUN);
    CU_ASSERT_EQUAL(chosen_lesson(), course_next(25));
    close_run();
    end();
}

static void free_play_keeps_running_and_is_no_lesson(void)
{
    begin();
    start_choose_free_play(&desktop.start, FREE_PLAY_FILE);
    CU_ASSERT_TRUE_FATAL(start_open_run(&desktop.start, &desktop.app));
    app_resize(&desktop.app, 1280, 720, 1);
    desktop.navigation = navigation_begin(&desktop.start, &desktop.app);

    for (int i = 0; i < 40; i++) lesson_pass_time(&desktop.app, 100);

    CU_ASSERT_EQUAL(desktop.app.source.status, SCRIPT_FINISHED);
    CU_ASSERT(desktop.app.live.is_open && desktop.app.time > 5 * SIM_SEC);
    CU_ASSERT_EQUAL(run_key(KEY_ESCAPE), DESTINATION_SAME); /* leaves the terminal */
    CU_ASSERT_EQUAL(run_key('l'), DESTINATION_START);
    CU_ASSERT_NOT_EQUAL(access(desktop.progress, F_OK), 0);
    close_run();
    end();
}

static void answer_lesson(uint32_t number)
{
    open_as(number,
            "cluster { primaries = 3 } beat 'One.'\n"
            "predict { 'Which?', choices = { 'a', 'b' }, answer = 1 } wait '10ms'",
            0);
    run_key(KEY_END);
    CU_ASSERT_FALSE(progress_file_read(desktop.progress).is_done[number]);
    run_key('f');
    run_key('1');
    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[number]);
    close_run();
}

static void all_work_is_handed_in_under_a_new_name(void)
{
    char folder[4096];
    Text text = {0};
    HandIn file;
    Error err = {{0}};
    begin();
    answer_lesson(9);
    answer_lesson(13);
    put("state/work/broken.json", "{");
    put("Q-all-work.slotscope.json", "earlier");
    start_show_course(&desktop.start, START_SHOW_WORK);
    key(KEY_RETURN);
    CU_ASSERT(shows("2 of 2 points") && shows("broken.json"));

    CU_ASSERT_FATAL(getcwd(folder, sizeof(folder)) && chdir(desktop.folder) == 0);
    start_input(&desktop.start, &(Input){.kind = INPUT_TEXT, .text = "Q"});
    key(KEY_RETURN);
    CU_ASSERT_EQUAL_FATAL(chdir(folder), 0);

    CU_ASSERT(shows("Q-all-work-2.slotscope.json") && shows(desktop.folder));
    file_read_head(path_of("Q-all-work-2.slotscope.json"), HAND_IN_SIZE_MAX, &text);
    CU_ASSERT(hand_in_read(&file, text_chars(&text), &err) == HAND_IN_OK &&
              file.records.count == 2);
    hand_in_deinit(&file);
    text_deinit(&text);
    end();
}

/* --- the progress file --- */

static void the_theme_is_remembered(void)
{
    begin();
    progress_file_write_theme(desktop.progress, THEME_CONTRAST);
    CU_ASSERT_EQUAL(progress_file_read_theme(desktop.progress), THEME_CONTRAST);
    put("state/theme", "9\n");
    CU_ASSERT_EQUAL(progress_file_read_theme(desktop.progress), THEME_DARK);
    end();
}

static void the_progress_file_follows_xdg(void)
{
    static const char *const rows[][3] = {{"/s", "/h", "/s/slotscope/progress"},
                                          {NULL, "/h", "/h/.local/state/slotscope/progress"},
                                          {"relative", "/h", "/h/.local/state/slotscope/progress"},
                                          {"", NULL, ""}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text path = {0};
        progress_file_path(rows[i][0], rows[i][1], &path);
        CU_ASSERT_STRING_EQUAL(text_chars(&path), rows[i][2]);
        text_deinit(&path);
    }
}

static void damaged_lines_are_ignored(void)
{
    begin();

    CourseProgress progress = progress_file_read(put(
        "damaged", "lesson 99\nbeat 7\n\xff\ndone 3\ndone -1\ndone 99999999999999999999\ndone 1"));

    CU_ASSERT_EQUAL(progress.lesson, 0);
    CU_ASSERT_EQUAL(progress.beat, 0);
    for (uint32_t number = 1; number <= COURSE_NUMBER_MAX; number++)
        CU_ASSERT_EQUAL(progress.is_done[number], number == 3);
    end();
}

static void an_unwritable_file_is_no_error(void)
{
    begin();
    put("state", "a file where the folder should be");
    open_as(13, with_beats, 0);

    for (int i = 0; i < 3; i++) CU_ASSERT_EQUAL(run_key(KEY_PAGE_DOWN), DESTINATION_SAME);

    close_run();
    CU_ASSERT_EQUAL(done_marks(), 1);
    end();
}

static void two_windows_keep_each_others_lessons(void)
{
    CourseProgress first = {.is_done[1] = true}, second = {.is_done[2] = true};
    begin();

    progress_file_write(desktop.progress, &first);
    progress_file_write(desktop.progress, &second);

    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[1]);
    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[2]);
    end();
}

void test_start_suite(void)
{
    CU_pSuite suite = CU_add_suite("start", NULL, NULL);
    CU_add_test(suite, "every title is shown whole", every_title_is_shown_whole);
    CU_add_test(suite, "arrows follow the grid", arrows_follow_the_grid);
    CU_add_test(suite, "a remote opens an incident", a_remote_opens_an_incident);
    CU_add_test(suite, "a click hits in a window of any shape",
                a_click_hits_in_a_window_of_any_shape);
    CU_add_test(suite, "the chooser pages and returns to the parent",
                the_chooser_pages_and_returns_to_the_parent);
    CU_add_test(suite, "a wrong file gets a sentence", a_wrong_file_gets_a_sentence);
    CU_add_test(suite, "continue resumes lesson and beat", continue_resumes_lesson_and_beat);
    CU_add_test(suite, "a saved beat beyond the end does not finish the lesson",
                a_saved_beat_beyond_the_end_does_not_finish_the_lesson);
    CU_add_test(suite, "page down finishes a lesson and opens the next",
                page_down_finishes_a_lesson_and_opens_the_next);
    CU_add_test(suite, "a lesson without beats ends with the next one",
                a_lesson_without_beats_ends_with_the_next_one);
    CU_add_test(suite, "a lab saves its goal and its end", a_lab_saves_its_goal_and_its_end);
    CU_add_test(suite, "free play keeps running and is no lesson",
                free_play_keeps_running_and_is_no_lesson);
    CU_ADD_TEST(suite, all_work_is_handed_in_under_a_new_name);
    CU_ADD_TEST(suite, the_theme_is_remembered);
    CU_add_test(suite, "the progress file follows xdg", the_progress_file_follows_xdg);
    CU_add_test(suite, "damaged lines are ignored", damaged_lines_are_ignored);
    CU_add_test(suite, "an unwritable file is no error", an_unwritable_file_is_no_error);
    CU_add_test(suite, "two windows keep each others lessons",
                two_windows_keep_each_others_lessons);
    CU_ADD_TEST(suite, the_course_lists_every_lesson_once);
    CU_ADD_TEST(suite, a_search_finds_a_title_or_a_number);
    CU_ADD_TEST(suite, a_remote_opens_an_example);
}
