/* options.c -- the command line of slotscope-view. Everything it cannot understand is one sentence.
 */
#include "viz/app/app.h"

#include "viz/app/options.h"
#include "viz/os/output.h"
#include "viz/os/place.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

const char options_usage[] =
    "usage: slotscope-view FILE [options]      a scenario (.lua) or a trace file, in a window\n"
    "       slotscope-view --render FILE --at T[,T...] -o PNG [options]   pictures, no window\n"
    "       slotscope-view --plot FILE [FILE...] -o PNG [options]   measures over time, no window\n"
    "       slotscope-view --exam [RECORD] [--seed N] [--record FILE]      the exam; with --render "
    "-o PNG its picture\n"
    "       slotscope-view FILE --fork T --do LUA   two futures, side by side; with --render as a "
    "picture\n"
    "options:\n"
    "  --seed N             another run of the scenario (default 1)\n"
    "  --level 0|1|2        how much is recorded: 2 shows pings and pongs\n"
    "  --set NAME=VALUE     a setting of the scenario\n"
    "  --from T             start at this moment; T is 12.5, 12.5s, 800ms or end\n"
    "  --size WxH           pixels, 1920x1080 unless said\n"
    "  --scale S            1, 1.5, 2: size of type; the size of the picture decides unless said\n"
    "  --theme dark|light|contrast\n"
    "  --select NODE        as if it had been clicked\n"
    "  --as NODE            the cluster as this node believes it to be\n"
    "  --lens truth|node|client\n"
    "  --tab inspector|why|agreement|metrics|console|source\n"
    "  --client NAME, --node NAME   --plot: only this one; --title TEXT is its heading\n"
    "  -o PNG, --at T,...   the same T; several pictures get -1, -2, ...\n"
    "F1 in the window shows all keys.\n";

static bool read_size(const char *chars, int *width, int *height)
{
    char rest;
    return sscanf(chars, "%dx%d%c", width, height, &rest) == 2 && *width >= 320 && *width <= 7680 &&
           *height >= 240 && *height <= 4320;
}

static bool read_word(const char *chars, const char *const *words, uint32_t count, uint32_t *at)
{
    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(chars, words[i]) != 0) continue;
        *at = i;
        return true;
    }
    return false;
}

static bool read_setting(SourceOptions *source, char *chars)
{
    char *equals = strchr(chars, '=');
    if (!equals || equals == chars || source->setting_count >= SCRIPT_SETTINGS_MAX) return false;
    *equals = '\0';
    source->settings[source->setting_count++] = (ScriptSetting){chars, equals + 1};
    return true;
}

static bool read_number(const char *chars, uint64_t max, uint64_t *number)
{
    char *end;
    *number = strtoull(chars, &end, 10);
    return *end == '\0' && end != chars && chars[0] >= '0' && chars[0] <= '9' && *number <= max;
}

static bool read_scale(const char *chars, float *scale)
{
    char *end;
    *scale = strtof(chars, &end);
    return *end == '\0' && end != chars && *scale >= 0.5f && *scale <= 4;
}

/* How the run is made; NULL when it is fine, "" when the option is another, else what is wanted. */
static const char *read_run_option(Options *o, const char *name, char *value)
{
    uint64_t number;
    Error err = {{0}};
    SourceOptions *source = &o->app.source;
    if (strcmp(name, "--seed") == 0) {
        if (!read_number(value, UINT64_MAX, &source->seed)) return "a whole number from 0";
    } else if (strcmp(name, "--level") == 0) {
        if (!read_number(value, 2, &number)) return "0, 1 or 2";
        source->has_level = true;
        source->level = (uint8_t)number;
    } else if (strcmp(name, "--set") == 0) {
        if (!read_setting(source, value)) return "NAME=VALUE";
    } else if (strcmp(name, "--serve") == 0) {
        if (!read_number(value, 55535, &number) || number == 0) return "a port from 1 to 55535";
        o->port = (uint16_t)number;
    } else if (strcmp(name, "--bind") == 0) {
        o->address = value;
    } else if (strcmp(name, "--record") == 0) {
        o->record = value;
    } else if (strcmp(name, "--rdb") == 0) {
        if (o->rdb_count == RDB_FILES_MAX) return "64 files at most";
        o->rdb[o->rdb_count++] = value;
    } else if (strcmp(name, "--fork") == 0) {
        if (!text_parse_time(value, &o->fork.at, &err)) return "a time: 12.5, 800ms";
        o->has_fork = true;
    } else if (strcmp(name, "--do") == 0) {
        if (strlen(value) >= sizeof(o->fork.lua)) return "a line of Lua, of less than 1000 letters";
        snprintf(o->fork.lua, sizeof(o->fork.lua), "%s", value);
        change_words(o->fork.lua, o->fork.words, sizeof(o->fork.words));
    } else if (strcmp(name, "--until") == 0) {
        if (!text_parse_time(value, &o->until, &err)) return "a time: 12.5, 800ms";
    } else if (strcmp(name, "--from") == 0) {
        if (!text_parse_time(value, &o->from, &err)) return "a time: 12.5, 800ms or end";
        o->has_from = true;
    } else {
        return "";
    }
    return NULL;
}

/* The same for how it is shown. */
static const char *read_view_option(Options *o, const char *name, const char *value)
{
    static const char *const themes[] = {"dark", "light", "contrast"};
    static const char *const lenses[] = {"truth", "node", "client"};
    static const char *const tabs[] = {"inspector", "why",    "agreement", "metrics",
                                       "console",   "source", "commands"};
    uint32_t at = 0;
    if (strcmp(name, "--at") == 0) o->pictures.times = value;
    else if (strcmp(name, "-o") == 0) o->pictures.output = value;
    else if (strcmp(name, "--select") == 0) o->app.select = value;
    else if (strcmp(name, "--as") == 0) o->app.as = value;
    else if (strcmp(name, "--client") == 0) o->plots.client = value;
    else if (strcmp(name, "--node") == 0) o->plots.node = value;
    else if (strcmp(name, "--title") == 0) o->plots.title = value;
    else if (strcmp(name, "--size") == 0) {
        if (!read_size(value, &o->width, &o->height))
            return "WIDTHxHEIGHT from 320x240 to 7680x4320";
    } else if (strcmp(name, "--scale") == 0) {
        if (!read_scale(value, &o->scale)) return "a number from 0.5 to 4";
    } else if (strcmp(name, "--theme") == 0) {
        if (!read_word(value, themes, THEME_COUNT, &at)) return "dark, light or contrast";
        o->app.theme = (ThemeName)at;
    } else if (strcmp(name, "--lens") == 0) {
        if (!read_word(value, lenses, 3, &at)) return "truth, node or client";
        o->app.lens = (Lens)at;
    } else if (strcmp(name, "--tab") == 0) {
        if (!read_word(value, tabs, DOCK_COUNT, &at))
            return "inspector, why, agreement, metrics, console, source or commands";
        o->app.tab = (DockTab)at;
        o->app.has_tab = true;
    } else {
        return "";
    }
    return NULL;
}

static bool read_option(Options *o, const char *name, char *value, Error *err)
{
    const char *wanted = value ? read_run_option(o, name, value) : "a value";
    if (value && wanted && *wanted == '\0') wanted = read_view_option(o, name, value);
    if (!wanted) return true;
    if (*wanted == '\0') error_set(err, "option \"%s\" is unknown; --help lists them all", name);
    else error_set(err, "option %s wants %s", name, wanted);
    return false;
}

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
    if (strcmp(name, "-") == 0) return error_set(err, "-o - is no name; a picture goes to a file");
    if (!output_check(name, err) || !place_find(name, &place, err)) return false;
    bool is_open =
        place.descriptor >= 0 && fstat(place.descriptor, &about) == 0 && S_ISREG(about.st_mode);
    place_deinit(&place);
    return !is_open ||
           error_set(err, "-o %s is a file that is open already; give a name of its own", name);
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
    if (o->render && !o->plot && !o->exam) count = options_picture_count(o->pictures.times);
    for (uint32_t i = 0; ok && i < count; i++) {
        options_picture_name(o->pictures.output, i, count, &name);
        ok = check_picture(text_chars(&name), err);
    }
    text_deinit(&name);
    return ok;
}

/* Several runs stand in one picture. */
static bool take_plotted(Options *o, const char *file, Error *err)
{
    if (o->plots.count == PLOT_FILES_MAX)
        return error_set(err, "%s is one too many; a picture has room for %d runs", file,
                         PLOT_FILES_MAX);
    o->plots.files[o->plots.count++] = file;
    return true;
}

static bool allow_plot(const Options *o, Error *err)
{
    if (!o->pictures.output) return error_set(err, "--plot wants -o PNG, as in -o picture.png");
    if (o->plots.client && o->plots.node)
        return error_set(err, "--client and --node are two pictures; give one of them");
    return true;
}

bool options_read(int argc, char **argv, Options *o, Error *err)
{
    *o = (Options){.width = 1920,
                   .height = 1080,
                   .app.source.seed = 1,
                   .address = "127.0.0.1",
                   .until = SIM_TIME_MAX};
    for (int i = 1; i < argc; i++) {
        if (strcmp(argv[i], "--help") == 0 || strcmp(argv[i], "-h") == 0) {
            o->help = true;
            return true;
        }
        if (strcmp(argv[i], "--render") == 0) {
            o->render = true;
        } else if (strcmp(argv[i], "--plot") == 0) {
            o->plot = true;
        } else if (strcmp(argv[i], "--exam") == 0) {
            o->exam = true;
        } else if (argv[i][0] != '-') {
            if (o->plot && !take_plotted(o, argv[i], err)) return false;
            if (o->file && !o->plot) {
                error_set(err, "\"%s\" is a second file; one is shown at a time", argv[i]);
                return false;
            }
            if (!o->file) o->file = argv[i];
        } else {
            if (!read_option(o, argv[i], i + 1 < argc ? argv[i + 1] : NULL, err)) return false;
            i++;
        }
    }
    if (o->exam && o->render && !o->pictures.output) return error_set(err, "--render wants -o PNG");
    if (o->exam) return check_outputs(o, err);
    if (!o->file) {
        error_set(err, "which file? Give a scenario (.lua) or a trace file; --help says more");
        return false;
    }
    if (o->render && (!o->pictures.times || !o->pictures.output)) {
        error_set(err, "--render wants --at T[,T...] and -o PNG");
        return false;
    }
    return (!o->plot || allow_plot(o, err)) && check_outputs(o, err);
}
