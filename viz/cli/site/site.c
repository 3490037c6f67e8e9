/* site.c -- `slotscope site`: write a course as a folder of pages; see site.h. */
#include "viz/cli/site/site.h"

#include "lua/host/judge.h"
#include "lua/host/lab.h"
#include "lua/syntax/beats.h"
#include "lua/syntax/tokens.h"
#include "lua/classroom/work/score.h"
#include "viz/cli/cli.h"
#include "viz/cli/classroom/grading.h"
#include "viz/cli/site/page.h"
#include "viz/os/files.h"
#include "viz/os/progress.h"
#include "viz/os/run_progress.h"
#include "viz/os/scenarios.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

static const char *const free_play[] = {"free-play", "empty-nodes"};

const SiteRun *site_find_run(const Site *site, const char *page)
{
    for (uint32_t i = 0; i < site->runs.count; i++) {
        if (strcmp(site->runs.items[i].page.chars, page) == 0) return &site->runs.items[i];
    }
    return NULL;
}

uint32_t site_points(const Site *site)
{
    uint32_t total = 0;
    for (uint32_t i = 0; i < site->course.scenarios.count; i++) total += site->runs.items[i].points;
    return total;
}

const char *site_run_language(const Site *site, const SiteRun *run)
{
    return run->is_shipped ? HTML_ENGLISH : site->language;
}

/* --- the runs --- */

static bool add_run(Site *site, SiteRun run)
{
    if (run.page.size == 0) text_append(&run.page, "%s", run.name);
    if (!run.json) {
        text_deinit(&run.page);
        return false;
    }
    run.is_lab = beats_has_goals(slice_of(site_string(run.json, "text")));
    text_append(&run.title, "%s%s", run.is_lab && run.is_shipped ? "Lab: " : "",
                site_string(run.json, "title"));
    if (!site->is_standard) cJSON_AddFalseToObject(run.json, "numbered");
    array_push(NULL, &site->runs, run);
    return true;
}

static bool check_name(const Site *site, const char *name, Error *err)
{
    bool is_taken = strcasecmp(name, "index") == 0 || strcasecmp(name, "playground") == 0 ||
                    site_publishes(site, name);
    for (size_t i = 0; i < ARRAY_LENGTH(free_play); i++)
        is_taken |= strcasecmp(name, free_play[i]) == 0;
    return !is_taken ||
           error_set(err, "the site needs the name %s.html for another page; rename the file",
                     name);
}

static void count_points(SiteRun *run, const WorkQuestions *questions)
{
    run->points = work_score(&(WorkRecord){0}, questions).maximum;
    run->questions = questions->hash;
    run->is_counted = true;
}

/* Returns the options with which the page of a scenario plays it. */
static ScriptOptions options_of(const CourseScenario *scenario)
{
    return (ScriptOptions){.seed = cli_seed(&(CommandLine){0}, &scenario->source)};
}

/* Plays a lesson to its end, so that the teacher sees a late error before the students do. Other scenarios have no
 * points, and may be endless. */
static bool check_lesson(const CourseScenario *scenario, SiteRun *run, Error *err)
{
    Script *script = cli_open_run(text_chars(&scenario->path), &scenario->source, RUN_STREAMED,
                                  options_of(scenario), err);
    if (!script) return false;
    RunGoal goal = {.until = SIM_TIME_MAX,
                    .limit = RUN_LIMIT_ANALYSIS,
                    .remedy = "it was checked only that far"};
    bool has_end_card = script_has_end_card(script);
    RunStatus status = has_end_card ? run_with_progress(script, goal, err) : RUN_STOPPED;
    status = cli_check_solutions(script, text_chars(&scenario->path), status, err);
    if (!has_end_card)
        error_set(err, "%s has no beat or goal, so it gives no points and is never marked as done",
                  text_chars(&scenario->path));
    if (!has_end_card || status == RUN_LIMITED) report_warning(err->text);
    bool ok = status == RUN_FINISHED ? script_check_solvable(script, err) : status != RUN_FAILED;
    WorkQuestions questions = {0};
    if (ok && has_end_card) work_questions_read(&questions, script);
    if (ok && status == RUN_FINISHED)
        grading_report_guessed_types(script, text_chars(&scenario->path));
    if (status != RUN_LIMITED) count_points(run, &questions);
    work_questions_deinit(&questions);
    script_destroy(script);
    return ok;
}

/* Plays the lesson of an entry, finds the course's parts of it, and counts the points in them. */
static bool count_entry(SiteRun *run, Error *err)
{
    const CourseScenario *scenario = &run->course->scenarios.items[run->entry];
    Script *script = cli_open_run(text_chars(&scenario->path), &scenario->source, RUN_MEASURED,
                                  options_of(scenario), err);
    if (!script) return false;
    WorkQuestions questions = {0}, others = {0};
    Parts parts = {0};
    RunGoal goal = {.until = SIM_TIME_MAX,
                    .limit = run->is_shipped ? RUN_LIMIT_NONE : RUN_LIMIT_ANALYSIS,
                    .remedy = "take parts only of a shorter lesson"};
    bool ok =
        (!script_has_end_card(script) || work_questions_play(&questions, script, goal, err)) &&
        course_file_find_parts(run->course, run->entry, sim_trace(script_sim(script)), &parts, err);
    work_questions_keep(&questions, parts_have_record, &parts, &others);
    count_points(run, &questions);
    array_deinit(NULL, &parts);
    work_questions_deinit(&others);
    work_questions_deinit(&questions);
    script_destroy(script);
    return ok;
}

bool site_run_plays_part(const SiteRun *run)
{
    if (!run->course) return false;
    Part part = course_file_part(run->course, run->entry);
    return !part_is_whole(&part);
}

static cJSON *create_bounds(const CourseFile *course, uint32_t index)
{
    Part part = course_file_part(course, index);
    cJSON *json = cJSON_CreateObject();
    cJSON_AddStringToObject(json, "from", part.from);
    cJSON_AddStringToObject(json, "to", part.to);
    return json;
}

/* Describes an entry's part for viz/web/course.c. The tour and the lecture take their parts from lessons that the
 * site also has whole, so they assign none, and are not graded. */
static void describe_part(const Site *site, const SiteRun *run)
{
    const CourseFile *course = run->course;
    char step[24];
    if (!course_file_has_parts(course)) return;
    cJSON *json = create_bounds(course, run->entry),
          *assigned = cJSON_AddArrayToObject(json, "assigned");
    for (uint32_t i = 0; course == &site->course && i < course->scenarios.count; i++) {
        if (course_file_is_same_lesson(course, run->entry, i))
            cJSON_AddItemToArray(assigned, create_bounds(course, i));
    }
    course_file_step(course, run->entry, step, sizeof(step));
    cJSON_AddStringToObject(json, "heading", course_file_heading(course, run->entry));
    cJSON_AddStringToObject(json, "step", step);
    if (course != &site->course && strcmp(run->name, free_play[0]) != 0)
        cJSON_AddTrueToObject(json, "isUngraded");
    cJSON_AddItemToObject(run->json, "part", json);
}

/* The comments of a lesson or lab may explain its answers. The work on it still names the edition of the teacher's
 * file, with which `grade` compares it. */
static void strip_comments(cJSON *run)
{
    Slice source = slice_of(site_string(run, "text"));
    if (beats_count(source) == 0 && !beats_has_goals(source)) return;
    Text code = {0};
    char edition[24];
    snprintf(edition, sizeof(edition), "%016" PRIx64, work_edition(source));
    tokens_strip_comments(source, INDENTATION_KEPT, &code);
    cJSON_AddStringToObject(run, "edition", edition);
    cJSON_ReplaceItemInObject(run, "text", cJSON_CreateString(text_chars(&code)));
    text_deinit(&code);
}

static SiteRun run_of_entry(const CourseFile *course, uint32_t index)
{
    const CourseScenario *scenario = &course->scenarios.items[index];
    return (SiteRun){.name = text_chars(&scenario->name),
                     .course = course,
                     .entry = index,
                     .is_shipped = scenario->is_shipped,
                     .is_assignment = scenario->is_assignment};
}

/* Each scenario that the course lists is played once, even a built-in one, which a teacher may have edited in place. */
static SecretSearch search_of(const Site *site, bool is_listed)
{
    return site->allows_secrets ? SEARCH_NOTHING : is_listed ? SEARCH_WHOLE_RUN : SEARCH_START;
}

static bool add_entry(Site *site, SiteRun run, Error *err)
{
    const CourseScenario *scenario = &run.course->scenarios.items[run.entry];
    bool is_listed = run.course == &site->course && !run.is_later_part && !run.is_assignment;
    run.json = page_create_run(text_chars(&scenario->path), &scenario->source,
                               search_of(site, is_listed), err);
    if (run.json) describe_part(site, &run);
    if (run.json) strip_comments(run.json);
    return add_run(site, run);
}

/* The first part of a lesson has the page of the whole lesson, so that links to the lesson lead there. */
static bool add_course_entry(Site *site, uint32_t index, Error *err)
{
    const CourseFile *course = &site->course;
    SiteRun run = run_of_entry(course, index);
    uint32_t number = 1;
    for (uint32_t i = 0; i < index; i++) number += course_file_is_same_lesson(course, index, i);
    run.is_later_part = number > 1;
    if (run.is_assignment && (!run.is_shipped || site_run_plays_part(&run)))
        return error_set(err,
                         "%s tests a program, which a page cannot do; list only `client`, to "
                         "publish the task page and the starter",
                         run.name);
    if (run.is_assignment) text_append(&run.page, SITE_TASK_PAGE);
    if (!run.is_shipped && !run.is_later_part &&
        !(check_name(site, run.name, err) &&
          check_lesson(&course->scenarios.items[index], &run, err)))
        return false;
    if (run.is_later_part) text_append(&run.page, "%s-part-%u", run.name, number);
    if (!add_entry(site, run, err)) return false;
    SiteRun *added = &site->runs.items[index];
    if (run.is_later_part) text_append(&added->title, ", part %u", number);
    for (uint32_t i = 0; i < index; i++) {
        if (strcasecmp(text_chars(&site->runs.items[i].page), text_chars(&added->page)) == 0)
            return error_set(err, "line %u already needs the page %s.html; rename a file",
                             course->syllabus.entries.items[i].line, text_chars(&added->page));
    }
    return true;
}

static bool add_course(Site *site, Error *err)
{
    const CourseFile *course = &site->course;
    bool is_assigned = !site->is_standard || course->syllabus.paragraphs.count > 0;
    Progress progress = progress_begin();
    for (uint32_t i = 0; i < course->scenarios.count; i++) {
        Error problem;
        if (!course->scenarios.items[i].is_shipped) progress_clear(&progress); /* it may warn */
        if (!add_course_entry(site, i, &problem))
            return error_set(err, "%s:%u: %s", text_chars(&course->path),
                             course->syllabus.entries.items[i].line, problem.text);
        SiteRun *run = &site->runs.items[i];
        /* Counting plays a lesson. `view` opens the standard course, and must not wait for all of it. */
        bool counts = site_run_plays_part(run) || (run->is_shipped && is_assigned);
        if (!counts || run->is_later_part || run->is_assignment) continue;
        progress_count(&progress, i, course->scenarios.count, "lessons", "");
        if (count_entry(run, err)) continue;
        progress_clear(&progress);
        return false;
    }
    progress_clear(&progress);
    return true;
}

/* Adds a course file that comes with the program, as NAME.html, NAME-2.html and so on. */
static bool add_shipped_course(Site *site, CourseFile *course, const char *name, Error *err)
{
    Text path = {0};
    bool ok = course_file_find_shipped(name, &path, err) &&
              course_file_read(course, text_chars(&path), err);
    text_deinit(&path);
    for (uint32_t i = 0; ok && i < course->scenarios.count; i++) {
        SiteRun run = run_of_entry(course, i);
        text_append(&run.page, "%s", name);
        if (i > 0) text_append(&run.page, "-%u", i + 1);
        ok = add_entry(site, run, err);
        if (ok && strcmp(run.name, free_play[0]) == 0)
            cJSON_AddTrueToObject(site->runs.items[site->runs.count - 1].json, "endsTour");
    }
    return ok;
}

static cJSON *create_shipped_run(const Site *site, const char *name, Error *err)
{
    Text path = {0};
    ByteWriter source = {0};
    bool found = scenario_find_shipped(name, &path, err) &&
                 file_read_scenario(text_chars(&path), &source, err);
    cJSON *run =
        found ? page_create_run(text_chars(&path), &source, search_of(site, false), err) : NULL;
    bytes_deinit(&source);
    text_deinit(&path);
    return run;
}

static bool add_shipped(Site *site, const char *name, Error *err)
{
    return site_find_run(site, name) ||
           add_run(site, (SiteRun){.name = name,
                                   .json = create_shipped_run(site, name, err),
                                   .is_shipped = true});
}

/* Adds the playground page, which opens with the first of the examples. */
static bool add_playground(Site *site, Error *err)
{
    static const char *const names[] = {"partition", "crash",  "reshard",  "add-shards",
                                        "rack-cut",  "outage", "zones-60", "library"};
    cJSON *run = create_shipped_run(site, names[0], err);
    if (!add_run(site, (SiteRun){.name = "playground", .json = run, .is_shipped = true}))
        return false;
    cJSON_ReplaceItemInObject(run, "title", cJSON_CreateString("Playground"));
    cJSON_AddStringToObject(run, "guide", "tutorial.html");
    cJSON *examples = cJSON_AddArrayToObject(run, "examples");
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        static const char *const keys[] = {"title", "name", "text"};
        cJSON *whole = create_shipped_run(site, names[i], err);
        if (!whole) return false;
        cJSON *example = cJSON_CreateObject();
        for (size_t k = 0; k < ARRAY_LENGTH(keys); k++)
            cJSON_AddStringToObject(example, keys[k], site_string(whole, keys[k]));
        cJSON_AddItemToArray(examples, example);
        cJSON_Delete(whole);
    }
    return true;
}

static bool add_runs(Site *site, Error *err)
{
    if (!add_course(site, err)) return false;
    const cJSON *incidents =
        site->is_standard ? cJSON_GetObjectItem(site->manual, "incidents") : NULL;
    for (const cJSON *each = incidents ? incidents->child : NULL; each; each = each->next) {
        if (!add_shipped(site, each->valuestring, err)) return false;
        site->incident_count++;
    }
    for (size_t i = 0; i < ARRAY_LENGTH(free_play); i++) {
        if (!add_shipped(site, free_play[i], err)) return false;
        const SiteRun *run = site_find_run(site, free_play[i]);
        SIM_ASSERT(run != NULL);
        cJSON_AddStringToObject(run->json, "guide", "howto-free-play.html");
    }
    return add_playground(site, err) &&
           (!site->is_standard || (add_shipped_course(site, &site->tour, "tour", err) &&
                                   add_shipped_course(site, &site->lecture, "lecture", err)));
}

/* --- the files --- */

static void link_guide(const Site *site, const SiteRun *run)
{
    Text guide = {0};
    text_append(&guide, "%s-guide", run->name);
    bool is_published = site_publishes(site, text_chars(&guide));
    text_append(&guide, ".html");
    if (is_published) cJSON_AddStringToObject(run->json, "guide", text_chars(&guide));
    text_deinit(&guide);
}

static void append_link(Text *out, const char *relation, const SiteRun *target)
{
    text_append(out, "<link rel=\"%s\"", relation);
    html_append_href(out, text_chars(&target->page));
    html_append_attribute(out, "title", text_chars(&target->title));
    text_append(out, ">\n");
}

/* Adds the page that plays a scenario. From the links in its <head>, the player learns that it is part of a site
 * (viz/web/player/session.ts). */
static void add_run_page(Site *site, uint32_t index)
{
    const SiteRun *run = &site->runs.items[index];
    const char *language = site_run_language(site, run);
    Text *out = site_files_add(&site->files, text_chars(&run->page), ".html");
    SIM_ASSERT(out != NULL);
    html_begin(out, language, NULL, site_string(run->json, "title"));
    html_link_style(out, "", "player.css");
    text_append(out, "<link rel=\"index\" href=\"index.html\"");
    if (run->course == &site->course)
        html_append_attribute(out, "data-in-course", text_chars(&run->page));
    text_append(out, ">\n");
    if (run->course && run->entry + 1 < run->course->scenarios.count)
        append_link(out, "next", run + 1);
    else if (site->is_standard && run == site_find_run(site, free_play[0]))
        append_link(out, "next", site_find_run(site, "tour"));
    if (run->entry > 0 && (run->course != &site->course || course_file_has_parts(run->course)))
        append_link(out, "prev", run - 1);
    text_append(out, SITE_NO_ICON);
    html_begin_body(out, language, NULL);
    html_append_run(out, run->json);
    html_link_script(out, "", "player.js");
    html_end(out);
}

static bool add_files(Site *site, Error *err)
{
    static const char *const assets[] = {"editor.js", "player.css", "site.js", "site.css",
                                         "notices.txt"};
    bool ok = page_read_asset("site-player.js", site_files_add(&site->files, "player.js", ""), err);
    for (size_t i = 0; ok && i < ARRAY_LENGTH(assets); i++)
        ok = page_read_asset(assets[i], site_files_add(&site->files, assets[i], ""), err);
    ok = ok && site_add_manual(site, err);
    for (uint32_t i = 0; ok && i < site->runs.count; i++) {
        const char *name = site->runs.items[i].name;
        if (site->runs.items[i].is_assignment) continue; /* its page is part of the manual */
        /* A later entry of the course can have published a guide with this name. */
        if (site_publishes(site, name)) return check_name(site, name, err);
        link_guide(site, &site->runs.items[i]);
        add_run_page(site, i);
    }
    return ok && site_add_index(site, err);
}

/* --- the command --- */

static bool is_standard(const CourseFile *course)
{
    const Course *standard = course_get();
    bool is_same = course->scenarios.count == standard->count;
    for (uint32_t i = 0; is_same && i < standard->count; i++) {
        const CourseScenario *scenario = &course->scenarios.items[i];
        Part part = course_file_part(course, i);
        is_same = scenario->is_shipped && part_is_whole(&part) &&
                  course_number(text_chars(&scenario->path)) == standard->lessons[i].number &&
                  course->syllabus.entries.items[i].chapter == standard->lessons[i].chapter;
    }
    return is_same;
}

static bool build(Site *site, const char *path, Error *err)
{
    if (!course_file_read(&site->course, path, err)) return false;
    const char *language = site->course.syllabus.language;
    site->language = *language != '\0' ? language : HTML_ENGLISH;
    site->is_standard = is_standard(&site->course);
    return site_read_manual(site, err) && add_runs(site, err) && add_files(site, err);
}

static void print_points(const Site *site)
{
    uint32_t total = site_points(site);
    bool is_complete = true;
    for (uint32_t i = 0; i < site->course.scenarios.count; i++) {
        const SiteRun *run = &site->runs.items[i];
        if (run->is_later_part || run->is_assignment) continue;
        if (run->is_counted)
            report_print(stderr, "%s: %u point%s\n", run->name, run->points,
                         run->points == 1 ? "" : "s");
        is_complete &= run->is_counted;
    }
    if (is_complete) report_print(stderr, "Total: %u point%s\n", total, total == 1 ? "" : "s");
}

static void print_result(const Site *site, const char *folder)
{
    const char *slash = *text_file_name(folder) == '\0' ? "" : "/";
    print_points(site);
    report_line("%s%sindex.html", folder, slash);
}

static void site_deinit(Site *site)
{
    for (uint32_t i = 0; i < site->runs.count; i++) {
        text_deinit(&site->runs.items[i].page);
        text_deinit(&site->runs.items[i].title);
        cJSON_Delete(site->runs.items[i].json);
    }
    array_deinit(NULL, &site->runs);
    site_files_deinit(&site->files);
    cJSON_Delete(site->manual);
    course_file_deinit(&site->course);
    course_file_deinit(&site->tour);
    course_file_deinit(&site->lecture);
}

int cmd_site(const CommandLine *line)
{
    const char *folder = line->values[OPTION_OUTPUT].text;
    if (line->operands.count != 1)
        return cli_refuse("site takes one course file; `slotscope help site` shows its format");
    if (strcmp(folder, "-") == 0)
        return cli_refuse("a site cannot go to standard output; give -o a folder");
    Error err = {{0}};
    Site site = {.has_answers = line->values[OPTION_ANSWERS].given,
                 .allows_secrets = line->values[OPTION_ALLOW_SECRETS].given};
    bool ok =
        build(&site, line->operands.items[0], &err) && site_files_write(&site.files, folder, &err);
    if (ok) print_result(&site, folder);
    site_deinit(&site);
    if (ok) return EXIT_FINE;
    return interrupt_signal ? EXIT_INTERRUPTED : cli_refuse("%s", err.text);
}
