/* run_course.c -- `slotscope run` for a course file: prints its lessons, or their parts, as one text. */
#include "viz/cli/cli.h"

#include "sim/trace/record.h"
#include "viz/cli/lesson_figures.h"
#include "viz/os/course_file.h"
#include "viz/os/run_progress.h"

#include <string.h>

/* Returns the last record of one of two types before record `end`, or 0. */
static uint64_t find_last(const Trace *trace, uint64_t end, TraceType type, TraceType other)
{
    for (TraceRecord record; end > 1;) {
        trace_get(trace, --end, &record);
        if (record.type == type || record.type == other) return end;
    }
    return 0;
}

/* The narrator needs all records, so what it prints outside the part is discarded. So are the
 * lesson's headings in a part, which has that of its chapter. */
static void print_part(const Trace *trace, const Part *part, Printer *printer)
{
    Narrator *narrator = narrator_create(trace, printer);
    LessonFigures *figures = lesson_figures_create(trace, narrator);
    narrator_leave_out_events(narrator);
    lesson_figures_update(figures, LESSON_HAS_ENDED);
    /* A figure, whose evidence is printed, precedes the beat that it belongs to. */
    uint64_t first_figure = find_last(trace, part->begin, TRACE_FIGURE, TRACE_FIGURE);
    uint64_t last_beat = find_last(trace, part->end, TRACE_SAY, TRACE_PREDICT);
    for (uint64_t seq = 1; seq < part->end; seq++) {
        TraceRecord record;
        uint32_t size = printer->out.size;
        trace_get(trace, seq, &record);
        if (seq < part->begin) narrator_take(narrator, &record);
        else lesson_figures_narrate_record(figures, &record);
        if (seq + 1 == part->begin) narrator_pause(narrator);
        bool is_heading = record.type == TRACE_STEP && !part_is_whole(part);
        bool is_kept = record.type == TRACE_FIGURE && !part_is_whole(part)
                           ? seq >= first_figure && seq < last_beat
                           : !is_heading && part_has_record(part, seq);
        if (!is_kept) text_cut(&printer->out, size);
    }
    (part_is_whole(part) ? narrator_finish : narrator_pause)(narrator);
    lesson_figures_destroy(figures);
    narrator_destroy(narrator);
}

static bool print_entry(const CourseFile *course, uint32_t index, uint64_t seed, Printer *printer,
                        Error *err)
{
    const CourseScenario *scenario = &course->scenarios.items[index];
    const char *path = text_chars(&scenario->path);
    Script *script = cli_open_narrated(path, &scenario->source, RUN_RECORDED,
                                       (ScriptOptions){.seed = seed, .is_strict = true}, err);
    RunGoal goal = {
        .until = SIM_TIME_MAX, .limit = RUN_LIMIT_LESSON, .remedy = "run it alone, with --until"};
    Part part;
    if (!script) return false;
    const Trace *trace = sim_trace(script_sim(script));
    bool is_lesson = script_has_beats(script);
    Part wanted = course_file_part(course, index);
    bool ok = (!is_lesson && part_is_whole(&wanted)) ||
              (runner_is_ok(run_with_progress(script, goal, err)) &&
               course_file_find_part(course, index, trace, &part, err));
    if (ok && is_lesson) print_part(trace, &part, printer);
    if (!is_lesson)
        text_append(&printer->out,
                    scenario->is_assignment
                        ? "\nThis part tests your program: slotscope serve %s -- PROGRAM\n"
                        : "\nThis part needs a window: slotscope view %s\n",
                    text_chars(scenario->is_shipped ? &scenario->name : &scenario->path));
    script_destroy(script);
    return ok;
}

int cli_run_course(const CommandLine *line, const char *path)
{
    Printer printer = {.width = cli_width(), .colour = cli_wants_colour()};
    CourseFile course;
    Error err = {{0}};
    for (const Option *option = line->command->options; option->name; option++) {
        if (line->values[option->id].given && option->id != OPTION_SEED &&
            option->id != OPTION_STORY)
            return cli_refuse("%s is a course; %s requires one scenario (.lua)",
                              line->operands.items[0], option->name);
    }
    bool ok = course_file_read(&course, path, &err);
    if (ok && course.syllabus.title[0]) printer_title(&printer, course.syllabus.title);
    for (uint32_t i = 0; ok && i < course.scenarios.count && !interrupt_signal; i++) {
        const CourseChapter *chapter =
            &course.syllabus.chapters.items[course.syllabus.entries.items[i].chapter];
        if (chapter->first == i && chapter->title[0]) {
            text_append(&printer.out, "\n");
            printer_rule(&printer, chapter->title);
        }
        ok = print_entry(&course, i, cli_seed(line, &course.scenarios.items[i].source), &printer,
                         &err);
        fputs(text_chars(&printer.out), stdout);
        text_clear(&printer.out);
    }
    course_file_deinit(&course);
    text_deinit(&printer.out);
    return ok ? EXIT_FINE : cli_refuse("%s", err.text);
}
