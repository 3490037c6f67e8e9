/* options.c -- see options.h. */
#include "viz/app/options.h"

#include "viz/os/course_file.h"
#include "viz/os/output.h"
#include "viz/os/place.h"
#include "viz/os/scenarios.h"

#include <ctype.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#define ENLARGEMENT_MAX 0.5F /* with larger sentences, the figure beside them would be illegible */

void options_picture_name(const char *output, uint32_t index, uint32_t count, Text *name)
{
    const char *dot = strrchr(text_file_name(output), '.');
    size_t stem = dot ? (size_t)(dot - output) : strlen(output);
    text_clear(name);
    text_append_bytes(name, output, (uint32_t)stem);
    if (count > 1) text_append(name, "-%u%s", index + 1, dot ? "" : ".png");
    if (dot) text_append(name, "%s", dot);
}

uint32_t options_picture_count(const char *times)
{
    uint32_t count = 0;
    for (const char *at = times; *at != '\0'; at += strcspn(at, ",")) {
        at += strspn(at, ",");
        count += *at != '\0';
    }
    return count;
}

/* A picture is not appended to a file that the shell has opened. */
static bool check_picture(const char *name, Error *err)
{
    Place place;
    struct stat about;
    if (strcmp(name, "-") == 0)
        return error_set(err,
                         "-o -: an image cannot be written to standard output; specify a file");
    if (!output_check(name, err) || !place_find(name, &place, err)) return false;
    bool is_open =
        place.descriptor >= 0 && fstat(place.descriptor, &about) == 0 && S_ISREG(about.st_mode);
    place_deinit(&place);
    return !is_open ||
           error_set(err, "-o %s refers to a file that is already open; specify a file name", name);
}

/* Refuses an output before any work is done. */
static bool check_outputs(const Options *o, Error *err)
{
    Text name = {0};
    if (o->file) output_protect(o->file);
    for (uint32_t i = 0; i < o->plots.count; i++) output_protect(o->plots.files[i]);
    for (uint32_t i = 0; i < o->rdb_count; i++) output_protect(o->rdb[i]);
    bool ok = output_check_stdout(err) && (!o->record || output_check(o->record, err));
    uint32_t count = o->plot || o->render;
    if (o->render && !o->plot && !o->exam && o->pictures.times && o->pictures.format < RENDER_PDF)
        count = options_picture_count(o->pictures.times);
    for (uint32_t i = 0; ok && i < count; i++) {
        options_picture_name(o->pictures.output, i, count, &name);
        ok = check_picture(text_chars(&name), err);
    }
    text_deinit(&name);
    return ok;
}

static bool is_command(const CommandLine *line, const char *name)
{
    return strcmp(line->command->name, name) == 0;
}

static bool read_size(const CommandLine *line, Options *o, Error *err)
{
    const char *size = line->values[OPTION_SIZE].text;
    char rest;
    if (size && (sscanf(size, "%dx%d%c", &o->width, &o->height, &rest) != 2 || o->width < 320 ||
                 o->width > 7680 || o->height < 240 || o->height > 4320))
        return error_set(err, "--size %s: expected WIDTHxHEIGHT from 320x240 to 7680x4320", size);
    if (!line->values[OPTION_SCALE].text) return true;
    if (!cli_scale(line, &o->scale, err)) return false;
    o->app.enlargement = fminf(fmaxf(o->scale - 1, 0), ENLARGEMENT_MAX);
    return true;
}

static bool read_branch(const CommandLine *line, Options *o, Error *err)
{
    Text lua = {0};
    bool ok = true;
    if (is_command(line, "fork")) {
        ok = cli_branch_change(line, &lua, err);
        o->render = o->pictures.output != NULL;
        if (!o->pictures.times) o->pictures.times = "best";
    } else if (line->values[OPTION_DO].given) {
        text_append(&lua, "%s", line->values[OPTION_DO].text);
    }
    if (lua.size >= sizeof(o->fork.lua))
        ok = error_set(err, "--do: the code must be shorter than %zu bytes", sizeof(o->fork.lua));
    snprintf(o->fork.lua, sizeof(o->fork.lua), "%s", text_chars(&lua));
    if (lua.size > 0) change_words(o->fork.lua, o->fork.words, sizeof(o->fork.words));
    text_deinit(&lua);
    return ok;
}

/* The name of a lesson becomes the path of its file. */
static bool find_file(CommandLine *line, const char *name, const char **file, Error *err)
{
    Text path = {0};
    bool found = scenario_find(name, &path, err);
    *file = command_line_copy(line, text_chars(&path), path.size);
    text_deinit(&path);
    return found;
}

/* The start screen and a course take no option that describes one run. Returns the first such option, or NULL. */
static const char *find_run_option(const CommandLine *line, bool is_export)
{
    for (const Option *option = line->command->options; option->name; option++) {
        OptionId id = option->id;
        bool is_general = id == OPTION_SEED || id == OPTION_SIZE || id == OPTION_SCALE ||
                          id == OPTION_THEME || (is_export && id == OPTION_OUTPUT);
        if (line->values[id].given && !is_general) return option->name;
    }
    return NULL;
}

static bool check_start_screen(const CommandLine *line, Error *err)
{
    const char *option = find_run_option(line, false);
    return !option ||
           error_set(err, "missing file; %s requires a scenario (.lua) or a trace", option);
}

static bool check_course(const CommandLine *line, const Options *o, Error *err)
{
    const char *option = find_run_option(line, o->render);
    return !option || error_set(err, "%s is a course; %s requires one scenario (.lua) or a trace",
                                o->file, option);
}

static bool read_files(CommandLine *line, Options *o, Error *err)
{
    if (is_command(line, "serve") && line->operands.count > line->trailing) {
        o->command_count = line->trailing;
        o->command = line->operands.items + line->operands.count - line->trailing;
    }
    uint32_t count = line->operands.count - o->command_count, limit = o->plot ? PLOT_FILES_MAX : 1;
    if (count > limit)
        return error_set(err, "unexpected argument \"%s\"; expected at most %u file%s",
                         line->operands.items[limit], limit, o->plot ? "s" : "");
    if (line->files.count > RDB_FILES_MAX)
        return error_set(err, "too many RDB files; the limit is %d", RDB_FILES_MAX);
    for (uint32_t i = 0; i < line->files.count; i++) o->rdb[o->rdb_count++] = line->files.items[i];
    if (is_command(line, "serve")) return find_file(line, cli_served_scenario(line), &o->file, err);
    if (count > 0) o->file = line->operands.items[0];
    if (o->exam) return true;
    if (count == 0 && !o->render && !o->plot) return check_start_screen(line, err);
    if (count == 0) return error_set(err, "missing file; expected a scenario (.lua) or a trace");
    for (uint32_t i = 0; o->plot && i < count; i++)
        if (!find_file(line, line->operands.items[i], &o->plots.files[o->plots.count++], err))
            return false;
    Text course = {0};
    o->is_course = !o->plot && !is_command(line, "fork") && course_file_find(o->file, &course);
    text_deinit(&course);
    return o->is_course ? check_course(line, o, err) : find_file(line, o->file, &o->file, err);
}

/* --beat A..B. */
static bool read_beat_range(const char *text, Options *o, Error *err)
{
    char first[16];
    const char *dots = strstr(text, "..");
    uint64_t from = 0, to = 0;
    snprintf(first, sizeof(first), "%.*s", (int)(dots - text), text);
    if (!options_number(first, CLI_END_CARD - 1, &from) ||
        !options_number(dots + 2, CLI_END_CARD - 1, &to) || from == 0 || from > to)
        return error_set(err, "--beat %s: expected a range of beats from 1, such as 3..7", text);
    o->beat = (uint32_t)from;
    o->last_beat = (uint32_t)to;
    return true;
}

static bool read_beat(const CommandLine *line, Options *o, Error *err)
{
    static const struct {
        OptionId id;
        const char *name;
    } moment[] = {{OPTION_AT, "--at"},     {OPTION_FROM, "--from"},  {OPTION_SELECT, "--select"},
                  {OPTION_AS, "--as"},     {OPTION_LENS, "--lens"},  {OPTION_TAB, "--tab"},
                  {OPTION_FORK, "--fork"}, {OPTION_PORT, "--serve"}, {OPTION_UNTIL, "--until"}};
    o->has_beat = line->values[OPTION_BEAT].given;
    o->wants_moment = is_command(line, "fork");
    o->beat_time = SIM_TIME_NEVER;
    for (size_t i = 0; i < ARRAY_LENGTH(moment); i++) {
        if (!line->values[moment[i].id].given) continue;
        if (moment[i].id == OPTION_UNTIL && !o->render) continue;
        o->wants_moment |= moment[i].id != OPTION_PORT;
        if (o->has_beat)
            return error_set(err,
                             "--beat cannot be combined with %s, which shows a moment of the run",
                             moment[i].name);
    }
    const char *text = line->values[OPTION_BEAT].text;
    if (o->has_beat && o->render && strstr(text, "..")) return read_beat_range(text, o, err);
    if (o->has_beat && o->render && isdigit((unsigned char)text[0]) &&
        text[strlen(text) - 1] == 's')
        return text_parse_time(text, &o->beat_time, err);
    if (!cli_beat(line, o->render, &o->beat, err)) return false;
    o->last_beat = o->beat;
    return true;
}

static bool is_folder(const char *path)
{
    struct stat about;
    return path && stat(path, &about) == 0 && S_ISDIR(about.st_mode);
}

/* The ending of -o chooses the format of every export. Any other name is a PNG image, provided
 * that it is clear what to draw. */
static bool read_format(const CommandLine *line, Options *o, Error *err)
{
    static const char *const endings[] = {[RENDER_PNG] = ".png",   [RENDER_SVG] = ".svg",
                                          [RENDER_PDF] = ".pdf",   [RENDER_MP4] = ".mp4",
                                          [RENDER_WEBM] = ".webm", [RENDER_GIF] = ".gif"};
    RenderOptions *pictures = &o->pictures;
    if ((!o->render && !o->plot) || !pictures->output) return true;
    bool is_single = o->plot || o->exam || o->has_fork || is_folder(o->file);
    const char *output = pictures->output, *dot = strrchr(text_file_name(output), '.');
    size_t found = 0;
    while (found < ARRAY_LENGTH(endings) && !(dot && strcasecmp(dot, endings[found]) == 0)) found++;
    if (found < ARRAY_LENGTH(endings)) pictures->format = (RenderFormat)found;
    else if (dot || !(pictures->times || o->has_beat || is_single)) /* a device has no ending */
        return error_set(err, "-o %s: the ending chooses the format; expected " RENDER_ENDINGS,
                         output);

    bool has_span = line->values[OPTION_FROM].given || line->values[OPTION_UNTIL].given;
    if (pictures->format >= RENDER_MP4 && is_single)
        return error_set(err, "-o %s: this export is a single picture; expected .png, .svg or .pdf",
                         output);
    if (pictures->format >= RENDER_MP4 && pictures->times)
        return error_set(err, "--at draws still images; for the film %s, use --from and --until",
                         output);
    if (pictures->format >= RENDER_MP4 && o->beat_time != SIM_TIME_NEVER)
        return error_set(err,
                         "--beat with a time draws a still image; for the film %s, use --beat A..B",
                         output);
    if (has_span && pictures->times && is_command(line, "render"))
        return error_set(err, "--at cannot be combined with --from or --until");
    return true;
}

static bool check_combination(const CommandLine *line, Options *o, Error *err)
{
    if (!o->pictures.times && is_folder(o->file))
        o->pictures.times = "end"; /* a folder becomes one image */
    if ((o->render || o->plot) && !o->pictures.output)
        return error_set(err, "option -o FILE is required: the file to write");
    if (o->render && !o->exam && !o->pictures.times && !o->has_beat &&
        o->pictures.format == RENDER_PNG)
        return error_set(err, "option --at T[,T...] is required, as in --at 12.5,end; or else "
                              "--beat N or --beat all");
    if (o->plot && o->plots.client && o->plots.node)
        return error_set(err, "--client cannot be combined with --node");
    if (line->values[OPTION_PORT].given && o->port == 0)
        return error_set(err, "port 0 is invalid; expected 1 to 55535");
    return true;
}

bool options_parse(int argc, char *const *argv, CommandLine *line, Options *o, Error *err)
{
    bool has_command = argc > 1 && strcmp(argv[0], COMMAND_PROGRAM) == 0;
    const CliCommand *command = has_command ? cli_find_command(argv[1], err) : &cli_view_program;
    int first = has_command ? 2 : 1;
    *line = (CommandLine){0};
    if (!command || !command_line_parse(line, command, argc - first, argv + first, err))
        return false;
    if (line->wants_help) return true;
    const OptionValue *v = line->values;
    *o = (Options){.line = line,
                   .app = {.source = {.seed = cli_seed_is_change(line) ? 1 : v[OPTION_SEED].number,
                                      .is_default_seed = !cli_gives_seed(line),
                                      .has_level = v[OPTION_LEVEL].given,
                                      .level = (uint8_t)v[OPTION_LEVEL].number,
                                      .setting_count = line->settings.count},
                           .theme = (ThemeName)v[OPTION_THEME].number,
                           .tab = (DockTab)v[OPTION_TAB].number,
                           .has_tab = v[OPTION_TAB].given,
                           .lens = (Lens)v[OPTION_LENS].number,
                           .select = v[OPTION_SELECT].text,
                           .as = v[OPTION_AS].text},
                   .render = v[OPTION_RENDER].given || is_command(line, "render"),
                   .plot = v[OPTION_PLOT].given || is_command(line, "plot"),
                   .exam = v[OPTION_EXAM].given || is_command(line, "exam"),
                   .pictures = {.times = v[OPTION_AT].text, .output = v[OPTION_OUTPUT].text},
                   .plots = {.client = v[OPTION_CLIENT].text,
                             .node = v[OPTION_NODE].text,
                             .title = v[OPTION_TITLE].text},
                   .width = 1920, /* for the commands without --size */
                   .height = 1080,
                   .has_size = v[OPTION_SIZE].given,
                   .from = v[OPTION_FROM].number,
                   .has_from = v[OPTION_FROM].given,
                   .port = (uint16_t)v[OPTION_PORT].number,
                   .address = v[OPTION_BIND].text,
                   .record = v[OPTION_RECORD].text,
                   .fork = {.at = v[OPTION_FORK].number, .ends_with_scripts = true},
                   .has_fork = v[OPTION_FORK].given,
                   .until = v[OPTION_UNTIL].given ? v[OPTION_UNTIL].number : SIM_TIME_MAX};
    for (uint32_t i = 0; i < line->settings.count; i++)
        o->app.source.settings[i] = line->settings.items[i];
    return read_size(line, o, err) && read_branch(line, o, err) && read_files(line, o, err) &&
           read_beat(line, o, err) && read_format(line, o, err) &&
           check_combination(line, o, err) && check_outputs(o, err);
}
