/* test_start.c -- the start screen, the ways between it and a run, and the saved progress. */
#include "tests/viz/desktop.h"

#include "lua/classroom/work/hand_in.h"
#include "viz/app/learner.h"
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

/* --- the start screen --- */

static uint32_t chosen_lesson(void)
{
    return course_number(text_chars(&desktop.start.path));
}

static uint32_t done_marks(void)
{
    const Diagram *diagram = &desktop.start.screen.diagram;
    uint32_t count = 0;
    start_show_chapter(&desktop.start, 0);
    shell_frame(&desktop.shell);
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
    desktop_begin();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        for (const char *at = rows[i].typed; *at; at++)
            CU_ASSERT_FALSE(desktop_give((Input){.kind = INPUT_TEXT, .text = {*at}}));

        CU_ASSERT_EQUAL(desktop_key(KEY_RETURN) ? chosen_lesson() : 0, rows[i].number);
        desktop_close_run();
    }
    desktop_end();
}

static void every_title_is_shown_whole(void)
{
    desktop_begin();
    CU_ASSERT(desktop_shows("simulator") && !desktop_shows("…") && !desktop_shows(CARD_HAND_IN));
    start_show_chapter(&desktop.start, 0);
    CU_ASSERT(desktop_shows("Failure detectors") && !desktop_shows("#"));
    for (uint32_t number = 1; number > 0; number = course_next(number)) {
        const char *title = desktop.start.screen.titles[number];
        CU_ASSERT_TRUE(title && desktop_shows(title));
    }
    CU_ASSERT_TRUE(desktop_shows("Start: Why a cluster?"));
    CU_ASSERT_FALSE(desktop_shows("…"));
    desktop_end();
}

static void arrows_follow_the_grid(void)
{
    static const struct {
        uint32_t key, action;
        int64_t argument;
    } rows[] = {{KEY_UP, START_TOUR, 0},          {KEY_DOWN, START_FREE_PLAY, 0},
                {KEY_END, START_CHAPTER, 5},      {KEY_UP, START_EXAM, 0},
                {KEY_RIGHT, START_SHOW_FILES, 0}, {KEY_END, START_CHAPTER, 5},
                {KEY_LEFT, START_CHAPTER, 4},     {KEY_RETURN, START_LESSON, 13},
                {KEY_DOWN, START_LESSON, 14},     {KEY_RIGHT, START_LESSON, 18},
                {KEY_ESCAPE, START_CHAPTER, 0}};
    desktop_begin();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        CU_ASSERT_FALSE(desktop_key(rows[i].key));

        CU_ASSERT_EQUAL(desktop_focus().action, rows[i].action);
        CU_ASSERT_EQUAL(desktop_focus().argument, rows[i].argument);
    }
    desktop_end();
}

static void a_remote_opens_an_incident(void)
{
    desktop_begin();
    for (int i = 0; i < 9; i++) desktop_key(KEY_PAGE_UP);
    desktop_key(KEY_PAGE_DOWN);
    desktop_key('b');

    CU_ASSERT_TRUE(desktop_key(KEY_PAGE_DOWN));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&desktop.start.path), "incidents/closed-bus-port"));
    desktop_end();
}

static void a_remote_opens_an_example(void)
{
    desktop_begin();
    for (int i = 0; i < 10; i++) desktop_key(KEY_PAGE_UP);
    desktop_key(KEY_PAGE_DOWN);

    CU_ASSERT_TRUE(desktop_key(KEY_PAGE_DOWN));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&desktop.start.path), "examples/add-shards"));
    desktop_end();
}

static void a_click_hits_in_a_window_of_any_shape(void)
{
    desktop_begin();
    desktop.shell.window = (Rect){0, 0, 640, 1000};
    start_show_chapter(&desktop.start, 0);
    shell_frame(&desktop.shell);
    Point at = rect_center(hit_find(&desktop.start.screen.controls, START_LESSON, 13)->rect);
    Input click = {.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = {at.x / 2, at.y / 2 + 320}};

    CU_ASSERT_TRUE(desktop_give(click));
    CU_ASSERT_EQUAL(chosen_lesson(), 13);
    desktop_end();
}

static void the_chooser_pages_and_returns_to_the_parent(void)
{
    const StartScreen *screen = &desktop.start.screen;
    char name[32];
    desktop_begin();
    mkdir(desktop_path("many"), S_IRWXU);
    for (int i = 10; i < 30; i++) {
        snprintf(name, sizeof(name), "many/%d.lua", i);
        desktop_put(name, without_beats);
    }
    start_choose_file(&desktop.start, desktop_path("many/"));
    CU_ASSERT_FALSE(desktop_shows("29.lua"));
    desktop_key(KEY_END);
    desktop_key(KEY_RETURN);
    CU_ASSERT_TRUE(desktop_shows("29.lua"));
    desktop_key(KEY_HOME);
    CU_ASSERT_TRUE(desktop_key(KEY_RETURN));
    CU_ASSERT_STRING_EQUAL(text_chars(&desktop.start.path), desktop_path("many/23.lua"));
    desktop_close_run();

    desktop_key(KEY_BACKSPACE);

    CU_ASSERT_STRING_EQUAL(text_chars(&screen->folder), desktop.folder);
    CU_ASSERT_STRING_EQUAL(text_chars(&screen->entries.items[desktop_focus().argument].title),
                           "many");
    desktop_end();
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
    desktop_begin();
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const char *path = rows[i].bytes
                               ? desktop_put_bytes(rows[i].name, rows[i].bytes, rows[i].size)
                               : desktop_path(rows[i].name);

        CU_ASSERT_FALSE(start_choose_file(&desktop.start, path));

        CU_ASSERT_TRUE(desktop_shows(rows[i].want));
        CU_ASSERT_FALSE(desktop_shows(desktop.folder));
    }
    desktop_end();
}

/* --- runs --- */

/* Puts a script in the place of a lesson, and opens it. */
static void open_as(uint32_t number, const char *script, uint32_t beat)
{
    Scenarios *scenarios = &desktop.start.scenarios;
    Text *path = &scenarios->items[desktop.start.lessons[number] - scenarios->items].path;
    desktop_put(text_file_name(text_chars(path)), script);
    text_clear(path);
    text_append(path, "%s", desktop.path);
    CU_ASSERT_TRUE_FATAL(start_choose_lesson(&desktop.start, number, beat));
    desktop.start.run->lesson.screen.elapsed = MOTION_MS_MAX;
    shell_work(&desktop.shell);
}

static bool click_back(void)
{
    shell_frame(&desktop.shell);
    const Hit *hit = hit_find(&desktop.shell.hits, SHELL_BACK, 0);
    SIM_ASSERT(hit);
    return desktop_give(
        (Input){.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = rect_center(hit->rect)});
}

static void continue_resumes_lesson_and_beat(void)
{
    desktop_begin();
    open_as(13, with_beats, 0);
    desktop_key(KEY_PAGE_DOWN);
    CU_ASSERT_FALSE(click_back());
    shell_deinit(&desktop.shell);

    desktop_open_window();

    CU_ASSERT_TRUE(desktop_shows("Continue: Moving one slot"));
    CU_ASSERT_TRUE(desktop_key(KEY_RETURN));
    CU_ASSERT_EQUAL(chosen_lesson(), 13);
    CU_ASSERT_EQUAL(desktop.start.run->lesson.screen.beat, 1);
    desktop_close_run();
    desktop_end();
}

static void a_saved_beat_beyond_the_end_does_not_finish_the_lesson(void)
{
    desktop_begin();
    open_as(13, with_beats, 50);

    CU_ASSERT_EQUAL(desktop.start.run->lesson.screen.beat, 0);
    CU_ASSERT_FALSE(desktop.start.screen.progress.is_done[13]);
    desktop_close_run();
    desktop_end();
}

static void page_down_finishes_a_lesson_and_opens_the_next(void)
{
    desktop_begin();
    const CourseLesson *last = &course_get()->lessons[course_get()->count - 1];
    for (uint32_t number = last[-1].number; number > 0; number = course_next(number)) {
        open_as(number, with_beats, 0);
        for (int i = 0; i < 3; i++) {
            CU_ASSERT_FALSE(progress_file_read(desktop.progress).is_done[number]);
            CU_ASSERT_TRUE(desktop_key(KEY_PAGE_DOWN));
        }
        CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[number]);
        CU_ASSERT_EQUAL(desktop_key(KEY_PAGE_DOWN), number != last->number);
        CU_ASSERT_EQUAL(chosen_lesson(), last->number);
        desktop_close_run();
    }
    CU_ASSERT_EQUAL(done_marks(), 2);
    CU_ASSERT_TRUE(desktop_shows("Continue: Why a cluster?"));
    desktop_end();
}

static void a_lesson_without_beats_is_done_at_its_end(void)
{
    desktop_begin();
    open_as(5, without_beats, 0);
    CU_ASSERT_FALSE(progress_file_read(desktop.progress).is_done[5]);

    desktop_pass(60);
    CU_ASSERT_TRUE(desktop.start.run->ui.question_open);
    desktop_key('1');
    desktop_key(KEY_END);
    desktop_pass(20);
    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[5]);
    shell_frame(&desktop.shell);
    CU_ASSERT_PTR_NOT_NULL(
        hit_find(&desktop.start.run->lesson.screen.surface.hits, LESSON_NEXT, 0));
    CU_ASSERT_PTR_NOT_NULL(
        hit_find(&desktop.start.run->lesson.screen.surface.hits, LESSON_PLAY, 0));
    CU_ASSERT_TRUE(desktop_key(KEY_PAGE_DOWN));
    CU_ASSERT_EQUAL(chosen_lesson(), course_next(5));
    CU_ASSERT_FALSE(desktop_key(KEY_ESCAPE));
    desktop_key('q');
    CU_ASSERT_TRUE(desktop.shell.wants_quit);
    desktop_end();
}

static void a_lab_saves_its_goal_and_its_end(void)
{
    desktop_begin();
    start_show_chapter(&desktop.start, 1);
    CU_ASSERT_TRUE(desktop_shows("Lab: Create and use a cluster"));
    open_as(25,
            "cluster { primaries = 3 } lab { 'A', 'B' } for _ = 1, 2 do\n"
            "goal { 'Do.', hints = { 'a', 'b' }, solution = 'help', why = 'Done.',\n"
            "  check = function() return true end } end",
            0);
    for (uint32_t goal = 0; goal < 2; goal++) {
        CU_ASSERT_EQUAL(progress_file_read(desktop.progress).beat, goal);
        desktop_pass(4);
        desktop_key(KEY_RETURN);
    }

    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[25]);
    CU_ASSERT_TRUE(desktop_key(KEY_PAGE_DOWN));
    CU_ASSERT_EQUAL(chosen_lesson(), course_next(25));
    desktop_close_run();
    desktop_end();
}

static void free_play_keeps_running_and_is_no_lesson(void)
{
    desktop_begin();
    CU_ASSERT_TRUE_FATAL(start_choose_free_play(&desktop.start, FREE_PLAY_FILE));
    const App *app = desktop.start.run;
    desktop_pass(40);
    CU_ASSERT_EQUAL(app->source.status, SCRIPT_FINISHED);
    CU_ASSERT(app->run.screen.is_endless && app->time > 5 * SIM_SEC);
    CU_ASSERT_FALSE(desktop_key(KEY_ESCAPE));
    CU_ASSERT_NOT_EQUAL(access(desktop.progress, F_OK), 0);
    desktop_close_run();
    desktop_end();
}

static void a_click_on_a_node_crashes_it_in_free_play(void)
{
    desktop_begin();
    desktop.shell.is_still = false;
    shell_frame(&desktop.shell);
    SimTime time = desktop.start.cluster->time;
    desktop_pass(10);
    shell_frame(&desktop.shell);
    CU_ASSERT(desktop.start.cluster->time > time);
    Point at = rect_center(
        hit_find(&desktop.start.cluster->lesson.screen.surface.hits, RUN_SELECT, 1)->rect);
    at = (Point){at.x + START_CLUSTER.x, at.y + START_CLUSTER.y};

    CU_ASSERT_FATAL(desktop_give((Input){.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = at}));

    desktop_pass(2);
    CU_ASSERT(desktop.start.run->model.state.hosts.items[1].status == PROCESS_DEAD);
    CU_ASSERT(desktop.start.run->run.screen.is_endless && !desktop.start.cluster);

    /* A button leads to the tour, at whose end free play does not replay the crash. */
    run_perform(desktop.start.run, (Hit){.action = RUN_LEAVE});
    desktop_pass(2);
    CU_ASSERT_FATAL(desktop_shows("Where is my key?"));
    CU_ASSERT(desktop.start.run->lesson.is_ungraded && !learner_store(desktop.start.run).save);
    desktop_close_run();
    CU_ASSERT_FATAL(
        start_choose_entry(&desktop.start, desktop.start.playing.scenarios.count - 1, 0));
    desktop_pass(20);
    CU_ASSERT(desktop.start.run->run.screen.is_endless && desktop_shows("Your turn"));
    CU_ASSERT(state_runs_node(&desktop.start.run->model.state.hosts.items[1]));
    desktop_end();
}

static void a_course_file_plays_its_parts_in_a_row(void)
{
    desktop_begin();
    desktop_put("a.lua", with_beats);
    CU_ASSERT_FATAL(start_choose_file(
        &desktop.start, desktop_put("c.txt", "# Mine\n## Late\na.lua from \u201cthree\u201d\n"
                                             "## Early\na.lua to \"Two.\"\nfree-play\n")));
    CU_ASSERT(desktop_shows("Three.") && desktop_shows("Late") && desktop_shows("1 of 2"));
    desktop_key(KEY_RIGHT);
    CU_ASSERT(desktop_shows("One.") && desktop_shows("Early"));
    desktop_key(KEY_LEFT);
    CU_ASSERT(desktop_shows("Three."));
    desktop_key(KEY_RIGHT);
    desktop_key(KEY_END);
    CU_ASSERT(desktop_shows("Two."));
    desktop_key(KEY_RIGHT);
    CU_ASSERT(desktop.start.run->run.screen.is_endless);
    desktop_close_run();

    CU_ASSERT_FALSE(
        start_choose_file(&desktop.start, desktop_put("c.txt", "a.lua from \"Four\"\n")));
    CU_ASSERT(strstr(desktop.start.screen.message.text, "c.txt:1: no beat") != NULL);
    desktop_end();
}

static void answer_lesson(uint32_t number)
{
    open_as(number,
            "cluster { primaries = 3 } beat 'One.'\n"
            "predict { 'Which?', choices = { 'a', 'b' }, answer = 1 } wait '10ms'",
            0);
    desktop_key(KEY_END);
    CU_ASSERT_FALSE(progress_file_read(desktop.progress).is_done[number]);
    desktop_key('o');
    desktop_key('1');
    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[number]);
    desktop_close_run();
}

static void all_work_is_handed_in_under_a_new_name(void)
{
    char folder[4096];
    Text text = {0};
    HandIn file;
    Error err = {{0}};
    desktop_begin();
    answer_lesson(9);
    answer_lesson(13);
    desktop_put("state/work/broken.json", "{");
    desktop_put("Q-all-work.slotscope.json", "earlier");
    start_show_home(&desktop.start, START_SHOW_WORK, 0);
    desktop_key(KEY_RETURN);
    CU_ASSERT(desktop_shows("2 of 2 points") && desktop_shows("broken.json"));

    CU_ASSERT_FATAL(getcwd(folder, sizeof(folder)) && chdir(desktop.folder) == 0);
    desktop_give((Input){.kind = INPUT_TEXT, .text = "Q"});
    desktop_key(KEY_RETURN);
    CU_ASSERT_EQUAL_FATAL(chdir(folder), 0);

    CU_ASSERT(desktop_shows("Q-all-work-2.slotscope.json") && desktop_shows(desktop.folder));
    file_read_head(desktop_path("Q-all-work-2.slotscope.json"), HAND_IN_SIZE_MAX, &text);
    CU_ASSERT(hand_in_read(&file, text_chars(&text), &err) == HAND_IN_OK &&
              file.records.count == 2);
    hand_in_deinit(&file);
    text_deinit(&text);
    desktop_end();
}

/* --- the progress file --- */

static void the_theme_is_remembered(void)
{
    desktop_begin();
    progress_file_write_choice(desktop.progress, CHOICE_THEME, THEME_CONTRAST);
    CU_ASSERT_EQUAL(progress_file_read_choice(desktop.progress, CHOICE_THEME, THEME_COUNT - 1),
                    THEME_CONTRAST);
    desktop_put("state/theme", "9\n");
    CU_ASSERT_EQUAL(progress_file_read_choice(desktop.progress, CHOICE_THEME, THEME_COUNT - 1),
                    THEME_DARK);
    desktop_end();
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
    desktop_begin();

    CourseProgress progress = progress_file_read(desktop_put(
        "damaged", "lesson 99\nbeat 7\n\xff\ndone 3\ndone -1\ndone 99999999999999999999\ndone 1"));

    CU_ASSERT_EQUAL(progress.lesson, 0);
    CU_ASSERT_EQUAL(progress.beat, 0);
    for (uint32_t number = 1; number <= COURSE_NUMBER_MAX; number++)
        CU_ASSERT_EQUAL(progress.is_done[number], number == 3);
    desktop_end();
}

static void an_unwritable_file_is_no_error(void)
{
    desktop_begin();
    desktop_put("state", "a file where the folder should be");
    open_as(13, with_beats, 0);

    for (int i = 0; i < 3; i++) CU_ASSERT_TRUE(desktop_key(KEY_PAGE_DOWN));

    desktop_close_run();
    CU_ASSERT_EQUAL(done_marks(), 1);
    desktop_end();
}

static void two_windows_keep_each_others_lessons(void)
{
    CourseProgress first = {.is_done[1] = true}, second = {.is_done[2] = true};
    desktop_begin();

    progress_file_write(desktop.progress, &first);
    progress_file_write(desktop.progress, &second);

    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[1]);
    CU_ASSERT_TRUE(progress_file_read(desktop.progress).is_done[2]);
    desktop_end();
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
    CU_ADD_TEST(suite, a_lesson_without_beats_is_done_at_its_end);
    CU_add_test(suite, "a lab saves its goal and its end", a_lab_saves_its_goal_and_its_end);
    CU_add_test(suite, "free play keeps running and is no lesson",
                free_play_keeps_running_and_is_no_lesson);
    CU_ADD_TEST(suite, a_click_on_a_node_crashes_it_in_free_play);
    CU_ADD_TEST(suite, a_course_file_plays_its_parts_in_a_row);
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
