/* list.c -- `slotscope list`: the scenarios by folder and chapter, each with the name to type and its title. */
#include "sim/base/text/quote.h"
#include "sim/base/text/utf8.h"
#include "viz/cli/cli.h"
#include "viz/course/course.h"
#include "viz/os/scenarios.h"

#include <stdio.h>
#include <string.h>

static bool is_lab_of_course(const Scenario *scenario)
{
    uint32_t position = scenario_position(scenario);
    return position < course_get()->count && course_get()->lessons[position].is_lab;
}

static const char *group_of(const Scenario *scenario)
{
    return is_lab_of_course(scenario) ? "lessons" : text_chars(&scenario->group);
}

static bool is_in_same_group(const Scenario *a, const Scenario *b)
{
    return strcmp(group_of(a), group_of(b)) == 0;
}

/* The heading of the chapter that begins with this scenario, if one does. */
static void print_chapter(const Scenario *scenario)
{
    const Course *course = course_get();
    for (uint32_t i = 0; i < course->chapter_count; i++) {
        const CourseChapter *chapter = &course->chapters[i];
        if (chapter->first == scenario_position(scenario))
            report_print(stdout, "%c. %s\n", chapter->letter, chapter->title);
    }
}

/* Prints the group that begins at `first`; returns where the next one begins. */
static uint32_t print_group(const Scenarios *scenarios, uint32_t first)
{
    const Scenario *items = scenarios->items;
    uint32_t end = first, width = 0;
    for (; end < scenarios->count && is_in_same_group(&items[first], &items[end]); end++) {
        uint32_t length = utf8_length(slice_of(text_chars(&items[end].name)));
        if (length > width) width = length;
    }
    report_print(stdout, "%s:\n",
                 items[first].group.size > 0 ? items[first].group.chars : "scenarios");
    for (uint32_t i = first; i < end; i++) {
        const char *name = text_chars(&items[i].name);
        print_chapter(&items[i]);
        report_print(stdout, "  %s%*s  %s%s", name, (int)(width - utf8_length(slice_of(name))), "",
                     is_lab_of_course(&items[i]) ? "Lab: " : "", text_chars(&items[i].title));
        /* Neither the number of a lesson nor its title says what its file is called. */
        if (scenario_position(&items[i]) < course_get()->count)
            report_print(stdout, "  (%s)", text_file_name(items[i].path.chars));
        putchar('\n');
    }
    putchar('\n');
    return end;
}

int cmd_list(const CommandLine *line)
{
    Scenarios scenarios = {0};
    if (line->operands.count > 0)
        return cli_refuse("unexpected argument \"%s\"; list takes no file",
                          line->operands.items[0]);
    bool found = scenarios_list(&scenarios);
    for (uint32_t i = 0; i < scenarios.count;) i = print_group(&scenarios, i);
    if (scenarios.count > 0) {
        const char *name = text_chars(&scenarios.items[0].name);
        report_print(stdout,
                     "Pass the first column to a command: slotscope run %s, slotscope view %s\n",
                     name, name);
    }
    scenarios_deinit(&scenarios);
    return found ? EXIT_FINE
                 : cli_refuse("no scenarios folder was found, here or beside the program");
}
