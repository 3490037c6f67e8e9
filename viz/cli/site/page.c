/* page.c -- `slotscope page`: write a scenario, a trace or a result folder as one HTML file, which plays in any
 * browser.
 *
 * The page holds the run as JSON and the player (viz/web), which `make web` builds. Texts of the
 * scenario stand in JSON or are escaped, so that they stay texts. */
#include "viz/cli/site/page.h"

#include "lua/syntax/source_text.h"
#include "sim/base/text/scan.h"
#include "viz/cli/cli.h"
#include "viz/cli/site/html.h"
#include "viz/cli/site/secrets.h"
#include "viz/course/syllabus.h"
#include "viz/os/files.h"
#include "viz/os/program.h"
#include "viz/os/run_progress.h"

#include "sim/trace/narration/beat_scan.h"
#include "sim/trace/file/file.h"
#include "sim/trace/record.h"
#include "viz/os/unused_options.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define PLAYER_SIZE_MAX ((size_t)64 << 20)
#define TRACE_PAGE_MAX  ((size_t)64 << 20) /* a browser reads no more in reasonable time */

typedef struct Page {
    const char *path;
    ByteWriter file;
    bool is_trace, has_beats;
    SecretSearch search;
    Text title;
    cJSON *run;
    Script *script; /* while it is checked */
    uint32_t beat;  /* of --beat, or 0 */
    BeatScan beats;
    uint64_t scanned; /* the last record that `beats` has taken */
} Page;

/* --- the player --- */

/* The player is installed beside the program, or built. */
bool page_read_asset(const char *name, Text *out, Error *err)
{
    static const char *const places[] = {"../share/slotscope/player", "web"};
    Text path = {0};
    ByteWriter bytes = {0};
    bool found = false;
    for (size_t i = 0; i < ARRAY_LENGTH(places) && !found; i++) {
        text_clear(&path);
        if (!program_folder(&path)) break;
        text_append(&path, "/%s/%s", places[i], name);
        found = access(text_chars(&path), R_OK) == 0;
    }
    bool ok = found ? file_read(text_chars(&path), PLAYER_SIZE_MAX, &bytes, err)
                    : error_set(err, "the browser player is missing; `make web` builds it");
    if (ok) text_append_bytes(out, bytes.bytes, (uint32_t)bytes.size);
    bytes_deinit(&bytes);
    text_deinit(&path);
    return ok;
}

/* --- the run --- */

static void take_title(const Trace *trace, Text *title)
{
    TraceRecord record;
    for (uint64_t seq = 1; seq <= trace_count(trace) && title->size == 0; seq++) {
        trace_get(trace, seq, &record);
        if (record.type == TRACE_TITLE)
            text_append_bytes(title, record.u.TITLE.text.chars, record.u.TITLE.text.size);
    }
}

static bool records_beats(const Trace *trace)
{
    TraceRecord record;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        if (record.type == TRACE_BEAT) return true;
    }
    return false;
}

static bool check_beat(Page *page, const Trace *trace, Error *err)
{
    if (!page->has_beats) return true; /* the player checks the beat of a walkthrough */
    while (page->beats.count < page->beat && page->scanned < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++page->scanned, &record);
        beat_scan_take(&page->beats, trace, &record);
    }
    if (page->beats.count >= page->beat) return true;
    cli_describe_missing_beat(page->path, page->beat, page->beats.count, err);
    return false;
}

static void append_base64(Text *out, const uint8_t *bytes, size_t size)
{
    static const char letters[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    for (size_t i = 0; i < size; i += 3) {
        uint32_t left = (uint32_t)(size - i);
        uint32_t group = (uint32_t)bytes[i] << 16 | (left > 1 ? (uint32_t)bytes[i + 1] << 8 : 0) |
                         (left > 2 ? bytes[i + 2] : 0);
        char four[4] = {letters[group >> 18], letters[group >> 12 & 63],
                        left > 1 ? letters[group >> 6 & 63] : '=',
                        left > 2 ? letters[group & 63] : '='};
        text_append_bytes(out, four, 4);
    }
}

/* The player has no decompressor, so the page gets the trace with stored blocks. */
static bool add_trace(Page *page, const CommandLine *line, Error *err)
{
    Trace *trace = trace_read(page->file.bytes, page->file.size, err);
    if (!trace) return false;
    if (page->search != SEARCH_NOTHING && !secrets_check_run(page->path, trace, err)) {
        trace_destroy(trace);
        return false;
    }
    take_title(trace, &page->title);
    page->has_beats = records_beats(trace);
    unused_options_warn(line, UNUSED_TRACE, page->path);
    if (!check_beat(page, trace, err)) {
        trace_destroy(trace);
        return false;
    }
    Error warning;
    SimTime from = line->values[OPTION_FROM].number;
    if (from != SIM_TIME_MAX && !runner_check_time("--from", from, trace_end(trace), &warning))
        report_warning(warning.text);
    page->file.size = 0;
    trace_write_as(trace, TRACE_STORED, &page->file);
    trace_destroy(trace);
    if (page->file.size > TRACE_PAGE_MAX)
        return error_set(err,
                         "%s has %zu bytes uncompressed, but the limit for a page is %zu; record "
                         "it with --level 1",
                         page->path, page->file.size, TRACE_PAGE_MAX);
    Text base64 = {0};
    append_base64(&base64, page->file.bytes, page->file.size);
    cJSON_AddStringToObject(page->run, "trace", text_chars(&base64));
    text_deinit(&base64);
    return true;
}

static bool has_unchecked_options(void *state)
{
    Page *page = state;
    const Sim *sim = script_sim(page->script);
    return !check_beat(page, sim_trace(sim), &(Error){}) || script_unused_setting(page->script) ||
           script_overridden_profile(page->script) ||
           (script_setting(page->script, 0) && sim_host_count(sim) == 0);
}

/* Runs the scenario as far as the search for secrets, --set, --profile and --beat require. */
static bool check_run(Page *page, Error *err)
{
    Error problem;
    bool needs_end = page->search == SEARCH_WHOLE_RUN,
         continues = needs_end || has_unchecked_options(page);
    RunGoal goal = {.until = SIM_TIME_MAX,
                    .limit = RUN_LIMIT_PICTURE,
                    .remedy = "it was checked only that far",
                    .observe = needs_end ? NULL : has_unchecked_options,
                    .state = page};
    RunStatus status = continues ? run_with_progress(page->script, goal, &problem) : RUN_STOPPED;
    if (page->search != SEARCH_NOTHING &&
        !secrets_check_run(page->path, sim_trace(script_sim(page->script)), err))
        return false;
    if (!continues) return true;
    if (!runner_is_ok(status)) report_warning(problem.text);
    if (status == RUN_FINISHED && !check_beat(page, sim_trace(script_sim(page->script)), err))
        return false;
    cli_warn_of_settings(page->script, status);
    return true;
}

/* The page is UTF-8, whatever the encoding of the file. */
static bool add_text(Page *page, Error *err)
{
    Text text = {0};
    SourceProblem problem;
    Slice bytes = {(const char *)page->file.bytes, (uint32_t)page->file.size};
    bool ok = source_text_read(bytes, &text, &problem) ||
              error_set(err, "%s: %s", page->path, problem.what.text);
    ok = ok && (page->search == SEARCH_NOTHING ||
                secrets_check_source(page->path, (Slice){text_chars(&text), text.size}, err));
    cJSON_AddStringToObject(page->run, "text", text_chars(&text));
    text_deinit(&text);
    return ok;
}

/* Runs its first moment: a mistake is told now, and not by the page. */
static bool add_script(Page *page, const CommandLine *line, Error *err)
{
    ScriptOptions options = cli_run_options(line);
    options.seed = cli_seed(line, &page->file);
    Script *script = page->script =
        cli_open_run(page->path, &page->file, RUN_STREAMED, options, err);
    if (!script) return false;
    bool fine = runner_advance_to(script, 0, err) != RUN_FAILED;
    if (fine) take_title(sim_trace(script_sim(script)), &page->title);
    page->has_beats = script_has_beats(script);
    fine = fine && add_text(page, err) && check_run(page, err);
    script_destroy(script);
    return fine;
}

/* Without "beat", the page opens on the run screen. */
static bool add_beat(Page *page, const CommandLine *line, Error *err)
{
    uint32_t beat = page->beat;
    bool has_from = line->values[OPTION_FROM].given;
    if (beat > 0 && has_from)
        return error_set(err, "--beat cannot be combined with --from, which opens the run screen");
    if (!has_from) cJSON_AddNumberToObject(page->run, "beat", beat > 0 ? beat : 1);
    return true;
}

static bool add_run(Page *page, const CommandLine *line, Error *err)
{
    const OptionValue *values = line->values;
    uint64_t seed = cli_seed(line, &page->file);
    const char *name = text_file_name(page->path);
    char number[24];
    if (!cli_beat(line, false, &page->beat, err)) return false;
    page->run = cJSON_CreateObject();
    snprintf(number, sizeof(number), "%" PRIu64, seed);
    cJSON_AddStringToObject(page->run, "name", name);
    cJSON_AddStringToObject(page->run, "seed", number); /* a number of JSON is too small for it */
    if (cli_gives_seed(line)) cJSON_AddTrueToObject(page->run, "isSeedGiven");
    cJSON_AddNumberToObject(page->run, "from", (double)values[OPTION_FROM].number / 1e9);
    if (values[OPTION_GUIDE].given)
        cJSON_AddStringToObject(page->run, "guide", values[OPTION_GUIDE].text);
    cJSON *settings = cJSON_AddObjectToObject(page->run, "settings");
    for (uint32_t i = 0; i < line->settings.count; i++) {
        RunSetting setting = line->settings.items[i];
        if (page->search != SEARCH_NOTHING && !secrets_check_setting(setting, err)) return false;
        cJSON_AddStringToObject(settings, setting.name, setting.value);
    }
    bool fine = page->is_trace ? add_trace(page, line, err) : add_script(page, line, err);
    if (page->title.size == 0) text_append(&page->title, "%s", name);
    cJSON_AddStringToObject(page->run, "title", text_chars(&page->title));
    return fine && add_beat(page, line, err);
}

cJSON *page_create_run(const char *path, const ByteWriter *source, SecretSearch search, Error *err)
{
    Page page = {.path = path, .file = *source, .search = search};
    CommandLine defaults = {.values[OPTION_SEED].number = 1};
    bool ok = add_run(&page, &defaults, err);
    text_deinit(&page.title);
    if (!ok) cJSON_Delete(page.run);
    return ok ? page.run : NULL;
}

/* --- a result folder --- */

static bool has_file(const char *folder, const char *name, Text *path)
{
    text_clear(path);
    text_append(path, "%s/%s", folder, name);
    return access(text_chars(path), F_OK) == 0;
}

/* Adds a file if the folder has it. *room is the number of bytes that the page can still take. */
static bool add_folder_file(const char *folder, const char *name, cJSON *files, size_t *room,
                            Error *err)
{
    Text path = {0}, base64 = {0};
    ByteWriter bytes = {0};
    bool is_there = has_file(folder, name, &path);
    bool ok = !is_there || file_read(path.chars, TRACE_SIZE_MAX, &bytes, err);
    if (is_there && ok && file_is_trace(&bytes)) {
        Trace *trace = trace_read(bytes.bytes, bytes.size, err);
        ok = trace != NULL;
        bytes.size = 0;
        if (trace) trace_write_as(trace, TRACE_STORED, &bytes);
        trace_destroy(trace);
    }
    if (ok && bytes.size > *room)
        ok = error_set(err, "%s is too large for a page, whose limit is %zu bytes", folder,
                       TRACE_PAGE_MAX);
    if (is_there && ok) {
        *room -= bytes.size;
        append_base64(&base64, bytes.bytes, bytes.size);
        cJSON_AddStringToObject(files, name, text_chars(&base64));
    }
    bytes_deinit(&bytes);
    text_deinit(&base64);
    text_deinit(&path);
    return ok;
}

static bool add_folder(Page *page, const CommandLine *line, Error *err)
{
    static const char *const names[] = {
        "sweep.json", "results.jsonl",       "cluster.json",           "scenario.lua",
        "odds.json",  "repaired/sweep.json", "repaired/results.jsonl", "repaired/cluster.json",
        "run.trace"};
    Text path = {0};
    size_t room = TRACE_PAGE_MAX;
    bool ok = has_file(page->path, "sweep.json", &path) || has_file(page->path, "odds.json", &path);
    text_deinit(&path);
    if (!ok)
        return error_set(err, "%s is a folder, but not one that sweep, drill or odds has written",
                         page->path);
    if (page->search != SEARCH_NOTHING)
        return error_set(err,
                         "%s is a result folder, which is not searched for passwords and "
                         "addresses; add --allow-secrets to write the page anyway",
                         page->path);
    unused_options_warn(line, UNUSED_FOLDER, page->path);
    text_append(&page->title, "Results");
    page->run = cJSON_CreateObject();
    cJSON_AddStringToObject(page->run, "name", "Results");
    cJSON_AddStringToObject(page->run, "title", text_chars(&page->title));
    cJSON_AddStringToObject(page->run, "seed", "1");
    cJSON_AddNumberToObject(page->run, "from", 0);
    cJSON_AddObjectToObject(page->run, "settings");
    cJSON *files = cJSON_AddObjectToObject(page->run, "folder");
    for (size_t i = 0; ok && i < ARRAY_LENGTH(names); i++)
        ok = add_folder_file(page->path, names[i], files, &room, err);
    return ok;
}

static bool add_source(Page *page, const CommandLine *line, Error *err)
{
    struct stat about;
    if (stat(page->path, &about) == 0 && S_ISDIR(about.st_mode)) return add_folder(page, line, err);
    if (!file_read(page->path, TRACE_SIZE_MAX, &page->file, err)) return false;
    page->is_trace = file_is_trace(&page->file);
    return add_run(page, line, err);
}

/* --- the page --- */

static bool embed(Text *html, const char *tag, const char *asset, Error *err)
{
    text_append(html, "<%s>", tag);
    bool ok = page_read_asset(asset, html, err);
    text_append(html, "</%s>\n", tag);
    return ok;
}

static bool build_page(const Page *page, const CommandLine *line, Text *html, Error *err)
{
    const char *player = line->values[OPTION_PLAYER].text;
    const char *language = line->values[OPTION_LANGUAGE].text;
    html_begin(html, language, NULL, text_chars(&page->title));
    if (player) html_link_style(html, player, "player.css");
    else if (!embed(html, "style", "player.css", err)) return false;
    html_begin_body(html, language, NULL);
    html_append_run(html, page->run);
    if (player) html_link_script(html, player, "player.js");
    else if (!embed(html, "script", "player.js", err)) return false;
    html_end(html);
    return true;
}

/* "lessons/09-x.lua" is written to 09-x.html, here. */
static void name_output(const char *path, Text *output)
{
    Text name = {};
    Slice trimmed = scan_trim(slice_of(path), "/"); /* a folder is often written as out/ */
    text_append_bytes(&name, trimmed.chars, trimmed.size);
    const char *base = text_file_name(text_chars(&name));
    if (base[strspn(base, ".")] == '\0') base = "results";
    const char *dot = strrchr(base, '.');
    text_append_bytes(output, base,
                      (uint32_t)(dot && dot > base ? (size_t)(dot - base) : strlen(base)));
    text_deinit(&name);
    text_append(output, ".html");
}

static bool is_page(const char *head)
{
    return strncmp(head, "<!doctype html>\n", 16) == 0 && strstr(head, " - Slotscope</title>\n");
}

/* The scenario is played before the page is built, which can take long. */
static bool has_player(Error *err)
{
    Text style = {};
    bool is_found = page_read_asset("player.css", &style, err);
    text_deinit(&style);
    return is_found;
}

static int make_page(Page *page, const CommandLine *line)
{
    Error err = {{0}};
    Text html = {0}, output = {0};
    bool is_named = line->values[OPTION_OUTPUT].given;
    if (is_named) text_append(&output, "%s", line->values[OPTION_OUTPUT].text);
    else name_output(page->path, &output);
    bool fine = syllabus_check_language(line->values[OPTION_LANGUAGE].text, &err) &&
                (line->values[OPTION_PLAYER].given || has_player(&err)) &&
                add_source(page, line, &err);
    fine = fine && build_page(page, line, &html, &err) &&
           (is_named || output_check_own(text_chars(&output), is_page, &err)) &&
           file_write(text_chars(&output), html.chars, html.size, &err);
    if (fine && strcmp(text_chars(&output), "-") != 0)
        report_print(stdout, "%s\n", text_chars(&output));
    text_deinit(&html);
    text_deinit(&output);
    return fine ? EXIT_FINE : cli_refuse("%s", err.text);
}

int cmd_page(const CommandLine *line)
{
    Text path = {0};
    Page page = {.search =
                     line->values[OPTION_ALLOW_SECRETS].given ? SEARCH_NOTHING : SEARCH_WHOLE_RUN};
    int status = EXIT_BAD_INPUT;
    if (cli_find_file(line, "a scenario (.lua) or a trace", &path)) {
        page.path = text_chars(&path);
        status = make_page(&page, line);
    }
    cJSON_Delete(page.run);
    bytes_deinit(&page.file);
    text_deinit(&page.title);
    text_deinit(&path);
    return status;
}
