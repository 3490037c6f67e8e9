/* grade_zip.c -- `slotscope grade --zip`: an autograder as an archive, as Gradescope and others unpack it.
 *
 * Its container has the archive in the folder `source`, the student's files in `submission`, and waits for
 * results/results.json. The archive brings this very program with the shared libraries that it runs with, if any, so
 * that the container needs no package and no network. */
#define _GNU_SOURCE 1 /* dl_iterate_phdr */
#include "lua/classroom/grading/zip.h"
#include "sim/base/text/quote.h"
#include "viz/cli/classroom/assignment.h"
#include "viz/cli/classroom/grade.h"
#include "viz/os/program.h"

#include <inttypes.h>
#include <string.h>
#ifdef __linux__
#include <link.h>
#endif

#define PROGRAM_MOST ((size_t)256 << 20)

static bool add_file(Zip *zip, const char *path, const char *name, Error *err)
{
    ByteWriter bytes = {0};
    bool fine = file_read(path, PROGRAM_MOST, &bytes, err);
    if (fine) zip_add(zip, name, bytes.bytes, (uint32_t)bytes.size, true);
    bytes_deinit(&bytes);
    return fine;
}

/* --- the program --- */

#ifdef __linux__
typedef struct Libraries {
    Zip *zip;
    Error *err;
    uint32_t visited;
    bool has_loader, failed;
} Libraries;

/* Called for the program itself (first), the kernel's own library (no file), the loader, and all libraries. */
static int add_library(struct dl_phdr_info *info, size_t size, void *state)
{
    Libraries *libraries = state;
    Text name = {0};
    (void)size;
    if (libraries->visited++ == 0 || info->dlpi_name[0] != '/') return 0;
    const char *file = text_file_name(info->dlpi_name);
    bool is_loader = strncmp(file, "ld-", 3) == 0 || strncmp(file, "ld.", 3) == 0;
    text_append(&name, "program/lib/%s", is_loader ? "loader" : file);
    libraries->has_loader |= is_loader;
    libraries->failed =
        !add_file(libraries->zip, info->dlpi_name, text_chars(&name), libraries->err);
    text_deinit(&name);
    return libraries->failed;
}

/* A static program has no loader. */
static bool add_libraries(Zip *zip, bool *has_loader, Error *err)
{
    Libraries libraries = {.zip = zip, .err = err};
    dl_iterate_phdr(add_library, &libraries);
    *has_loader = libraries.has_loader;
    return !libraries.failed;
}
#else
static bool add_libraries(Zip *zip, bool *has_loader, Error *err)
{
    (void)zip;
    *has_loader = false;
    return error_set(err, "an autograder contains this program and runs on Linux; "
                          "use `grade --zip` on a Linux machine");
}
#endif

static bool add_program(Zip *zip, Error *err)
{
    Text path = {0};
    bool fine = program_path(&path)
                    ? add_file(zip, text_chars(&path), "program/slotscope", err)
                    : error_set(err, "the file of this program is not found; call it by its path");
    text_deinit(&path);
    return fine;
}

/* --- notices --- */

/* The static program contains other libraries, so its build names another file. */
#ifndef RUNTIME_NOTICES
#define RUNTIME_NOTICES "docs/notices/autograder.txt"
#endif

static void add_notices(Zip *zip, bool has_loader)
{
    static const uint8_t notices[] = {
#embed "LICENSE" suffix(, '\n', )
#embed "docs/notices/program.txt" suffix(, '\n', )
#embed RUNTIME_NOTICES suffix(, '\n')
    };
    static const char *const of_system[][2] = {
        {"/usr/share/common-licenses/LGPL-2.1", "licenses/LGPL-2.1.txt"},
        {"/usr/share/doc/libc6/copyright", "licenses/glibc.txt"},
        {"/usr/share/doc/libuv1/copyright", "licenses/libuv.txt"},
        {"/usr/share/doc/libzstd1/copyright", "licenses/libzstd.txt"},
    };
    zip_add(zip, "NOTICES.txt", notices, sizeof(notices), false);
    for (size_t i = 0; has_loader && i < ARRAY_LENGTH(of_system); i++) {
        ByteWriter bytes = {0};
        if (file_read(of_system[i][0], PROGRAM_MOST, &bytes, NULL))
            zip_add(zip, of_system[i][1], bytes.bytes, (uint32_t)bytes.size, false);
        bytes_deinit(&bytes);
    }
}

/* --- the scripts --- */

static void add_script(Zip *zip, const char *name, const Text *text)
{
    zip_add(zip, name, text_chars(text), text->size, true);
}

/* The words that start the program in this folder. */
static void append_start(Text *text, const char *folder, bool has_loader)
{
    if (has_loader) text_append(text, "%s/lib/loader --library-path %s/lib ", folder, folder);
    text_append(text, "%s/slotscope", folder);
}

static void add_setup(Zip *zip, bool has_loader)
{
    Text text = {0};
    text_append(&text,
                "#!/bin/sh\n"
                "# Everything is in the archive. This script only checks that the program runs.\n"
                "set -eu\n"
                "cd \"$(dirname \"$0\")\"\n"
                "chmod 755 run_autograder program/slotscope%s\n",
                has_loader ? " program/lib/*" : "");
    append_start(&text, "program", has_loader);
    text_append(&text, " --version\n");
    add_script(zip, "setup.sh", &text);
    text_deinit(&text);
}

static void add_run(Zip *zip, const CommandLine *line, bool has_scenario, bool has_loader)
{
    Text text = {0};
    text_append(&text,
                "#!/bin/sh\n"
                "# Grades one submission. Run it in the folder that contains source, submission\n"
                "# and results.\n"
                "set -eu\n"
                "mkdir -p results\n"
                "exec ");
    append_start(&text, "source/program", has_loader);
    text_append(&text, " grade \\\n    --hand-in submission -o results/results.json");
    if (line->values[OPTION_SEED].given)
        text_append(&text, " --seed %" PRIu64, line->values[OPTION_SEED].number);
    if (line->values[OPTION_RULES].given)
        text_append(&text, " --rules %" PRIu64, line->values[OPTION_RULES].number);
    if (line->values[OPTION_UNTIL].given) {
        text_append(&text, " --until ");
        quote_shell(&text, slice_of(line->values[OPTION_UNTIL].text));
    }
    for (uint32_t i = 0; i < line->settings.count; i++)
        quote_shell_setting(&text, line->settings.items[i].name, line->settings.items[i].value);
    if (line->values[OPTION_COURSE].given) text_append(&text, " --course source/course.txt");
    text_append(&text, "%s\n", has_scenario ? " source/scenario.lua" : "");
    add_script(zip, "run_autograder", &text);
    text_deinit(&text);
}

static void describe_assignment(const Assignment *assignment)
{
    report_line("It grades hand-in files of %s, with a maximum of %u.",
                text_chars(&assignment->title), assignment_maximum(assignment));
}

static bool add_course(Zip *zip, const CommandLine *line, OutputAccess *access, Error *err)
{
    Assignment assignment = {.line = line};
    Text course = {0};
    bool ok = assignment_read(&assignment, line->values[OPTION_COURSE].text, err);
    text_append(&course, "# ");
    quote_terminal(&course, slice_of(text_chars(&assignment.title)), TERMINAL_LINE);
    for (uint32_t i = 0; ok && i < assignment.scenarios.count; i++) {
        const Assigned *each = &assignment.scenarios.items[i];
        uint32_t start = course.size + 1;
        text_append(&course, "\nscenarios/%s.lua", text_chars(&each->blank.scenario));
        zip_add(zip, course.chars + start, each->source.bytes, (uint32_t)each->source.size, false);
        if (*access == OUTPUT_DEFAULT)
            *access = file_access_of_scenario(each->source.bytes, each->source.size);
    }
    text_append(&course, "\n");
    zip_add(zip, "course.txt", course.chars, course.size, false);
    if (ok) describe_assignment(&assignment);
    text_deinit(&course);
    assignment_deinit(&assignment);
    return ok;
}

static bool check_hand_ins(const Origin *origin, const CommandLine *line, Error *err)
{
    Assignment assignment = {.line = line};
    bool ok = assignment_add(&assignment, text_chars(&origin->path), &origin->source, err);
    if (ok && assignment_maximum(&assignment) > 0) describe_assignment(&assignment);
    assignment_deinit(&assignment);
    return ok;
}

/* The scenario is played first: who uploads an archive wants to know that it works. */
static bool add_scenario(Zip *zip, const CommandLine *line, OutputAccess *access, Error *err)
{
    Grading grading = {0};
    if (!origin_read(&grading.origin, line)) return false;
    bool is_lab = grade_is_lab(&grading.origin);
    bool fine = is_lab || (grading_play(&grading, err) && grading_check_names(&grading, NULL, err));
    fine = fine && check_hand_ins(&grading.origin, line, err);
    const ByteWriter *source = &grading.origin.source;
    if (fine) zip_add(zip, "scenario.lua", source->bytes, (uint32_t)source->size, false);
    if (*access == OUTPUT_DEFAULT) *access = file_access_of_scenario(source->bytes, source->size);
    if (fine && !is_lab) {
        Text summary = {0};
        text_append(&summary, "It grades %s:", text_chars(&grading.title));
        grading_append_lines(&grading, &summary);
        report_line("%s", text_chars(&summary));
        report_line("Students can submit a file answers.txt with these lines.");
        text_deinit(&summary);
    }
    grading_deinit(&grading);
    return fine;
}

int grade_make_zip(const CommandLine *line)
{
    Zip zip = {0};
    Error err = {{0}};
    const OptionValue *output = &line->values[OPTION_OUTPUT];
    const char *path = output->given ? output->text : "autograder.zip";
    bool has_scenario = line->operands.count > 0, has_course = line->values[OPTION_COURSE].given;
    if (line->values[OPTION_ANSWERS].given || line->values[OPTION_SUBMISSION].given)
        return cli_refuse(
            "--zip cannot be combined with %s: an autograder receives its answers later",
            line->values[OPTION_ANSWERS].given ? "--answers" : "--hand-in");
    if (!has_scenario && !has_course && line->settings.count > 0)
        return cli_refuse("an exam takes no --set");
    bool has_loader = false;
    OutFile file;
    OutputAccess access = OUTPUT_DEFAULT;
    for (uint32_t i = 0; i < line->settings.count; i++)
        if (run_setting_has_password(line->settings.items[i])) access = OUTPUT_PRIVATE;
    bool fine = add_libraries(&zip, &has_loader, &err) && add_program(&zip, &err) &&
                (!has_scenario || add_scenario(&zip, line, &access, &err)) &&
                (!has_course || add_course(&zip, line, &access, &err));
    add_notices(&zip, has_loader);
    add_setup(&zip, has_loader);
    add_run(&zip, line, has_scenario, has_loader);
    if (fine) zip_finish(&zip);
    fine = fine && outfile_open(&file, path, &err);
    file.access = access;
    fine = fine && outfile_write(&file, zip.bytes.bytes, zip.bytes.size, &err);
    if (fine) report_line("%s is ready to upload (%zu MB)", path, (zip.bytes.size >> 20) + 1);
    zip_deinit(&zip);
    if (fine) return EXIT_FINE;
    return err.text[0] ? cli_refuse("%s", err.text) : EXIT_BAD_INPUT;
}
