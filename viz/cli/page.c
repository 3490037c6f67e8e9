/* page.c -- `slotscope page`: write a scenario or a trace as one HTML file, which plays in any browser.
 *
 * The page holds the run as JSON and the player (viz/web), which `make web` builds. Texts of the
 * scenario stand in JSON or are escaped, so that they stay texts. */
#include "sim/analysis/export/json.h"
#include "viz/cli/cli.h"
#include "viz/os/files.h"
#include "viz/os/program.h"

#include "sim/trace/beat_scan.h"
#include "sim/trace/file.h"
#include "sim/trace/record.h"
#include "sim/world/recorded_credentials.h"
#include "viz/os/unused_options.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define PLAYER_SIZE_MAX ((size_t)64 << 20)
#define TRACE_PAGE_MAX  ((size_t)64 << 20) /* a browser reads no more in reasonable time */

typedef struct Page {
    const char *path;
    ByteWriter file;
    bool is_trace, has_beats, has_credentials;
    Text title;
    cJSON *run;
    Script *script; /* while it is checked */
    uint32_t beat;  /* of --beat, or 0 */
    BeatScan beats;
    uint64_t scanned; /* the last record that `beats` has taken */
} Page;

/* --- the player --- */

/* The folder of the player: installed beside the program, or built. */
static bool find_player(Text *folder)
{
    static const char *const places[] = {"/../share/slotscope/player", "/web"};
    for (size_t i = 0; i < ARRAY_LENGTH(places); i++) {
        Text file = {0};
        text_clear(folder);
        if (!program_folder(folder)) return false;
        text_append(folder, "%s", places[i]);
        text_append(&file, "%s/player.js", text_chars(folder));
        bool found = access(text_chars(&file), R_OK) == 0;
        text_deinit(&file);
        if (found) return true;
    }
    return false;
}

static bool copy_player(const Text *folder, const char *name, FILE *out, Error *err)
{
    Text path = {0};
    ByteWriter bytes = {0};
    text_append(&path, "%s/%s", text_chars(folder), name);
    bool fine = file_read(text_chars(&path), PLAYER_SIZE_MAX, &bytes, err);
    if (fine) fwrite(bytes.bytes, 1, bytes.size, out);
    bytes_deinit(&bytes);
    text_deinit(&path);
    return fine;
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

static bool lacks_beat(Page *page, const Trace *trace)
{
    if (!page->has_beats) return false; /* the player checks the beat of a walkthrough */
    while (page->beats.count < page->beat && page->scanned < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++page->scanned, &record);
        beat_scan_take(&page->beats, trace, &record);
    }
    return page->beats.count < page->beat;
}

static void warn_of_beat(Page *page, const Trace *trace)
{
    Error warning;
    if (!lacks_beat(page, trace)) return;
    cli_describe_missing_beat(page->path, page->beat, page->beats.count, &warning);
    report_warning(warning.text);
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
    take_title(trace, &page->title);
    page->has_beats = records_beats(trace);
    page->has_credentials |= recorded_credentials_exist(trace);
    unused_options_warn(line, UNUSED_TRACE, page->path);
    warn_of_beat(page, trace);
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
    return lacks_beat(page, sim_trace(sim)) || script_unused_setting(page->script) ||
           script_overridden_profile(page->script) ||
           (script_setting(page->script, 0) && sim_host_count(sim) == 0);
}

/* Runs the scenario only as far as --set, --profile and --beat require. */
static void check_options(Page *page)
{
    Error problem;
    RunGoal goal = {.until = SIM_TIME_MAX,
                    .limit = RUN_LIMIT_ANALYSIS,
                    .remedy = "the options were checked only that far",
                    .observe = has_unchecked_options,
                    .state = page};
    if (!has_unchecked_options(page)) return;
    RunStatus status = runner_advance(page->script, &goal, &problem);
    if (!runner_is_ok(status)) report_warning(problem.text);
    if (status == RUN_FINISHED) warn_of_beat(page, sim_trace(script_sim(page->script)));
    cli_warn_of_settings(page->script, status);
}

/* Runs its first moment: a mistake is told now, and not by the page. */
static bool add_script(Page *page, const CommandLine *line, Error *err)
{
    Script *script = page->script =
        cli_open_run(page->path, &page->file, RUN_STREAMED, cli_run_options(line), err);
    if (!script) return false;
    bool fine = runner_advance_to(script, 0, err) != RUN_FAILED;
    if (fine) take_title(sim_trace(script_sim(script)), &page->title);
    page->has_beats = script_has_beats(script);
    page->has_credentials |= recorded_credentials_exist(sim_trace(script_sim(script)));
    if (fine) check_options(page);
    script_destroy(script);
    cJSON_AddStringToObject(page->run, "text", (const char *)page->file.bytes);
    return fine;
}

/* Without "beat", the page opens in the dashboard. */
static bool add_beat(Page *page, const CommandLine *line, Error *err)
{
    uint32_t beat = page->beat;
    bool has_from = line->values[OPTION_FROM].given;
    if (beat > 0 && has_from)
        return error_set(err, "--beat cannot be combined with --from, which shows the dashboard");
    if (!has_from) cJSON_AddNumberToObject(page->run, "beat", beat > 0 ? beat : 1);
    return true;
}

static bool add_run(Page *page, const CommandLine *line, Error *err)
{
    const OptionValue *values = line->values;
    uint64_t seed = values[OPTION_SEED].number;
    const char *name = text_file_name(page->path);
    char number[24];
    if (!cli_beat(line, false, &page->beat, err)) return false;
    page->run = cJSON_CreateObject();
    snprintf(number, sizeof(number), "%" PRIu64, seed);
    cJSON_AddStringToObject(page->run, "name", name);
    cJSON_AddStringToObject(page->run, "seed", number); /* a number of JSON is too small for it */
    cJSON_AddNumberToObject(page->run, "from", (double)values[OPTION_FROM].number / 1e9);
    if (values[OPTION_GUIDE].given)
        cJSON_AddStringToObject(page->run, "guide", values[OPTION_GUIDE].text);
    cJSON *settings = cJSON_AddObjectToObject(page->run, "settings");
    for (uint32_t i = 0; i < line->settings.count; i++) {
        RunSetting setting = line->settings.items[i];
        Text shown = {0};
        cJSON_AddStringToObject(settings, setting.name, setting.value);
        page->has_credentials |= run_setting_redact(&shown, setting);
        text_deinit(&shown);
    }
    bool fine = page->is_trace ? add_trace(page, line, err) : add_script(page, line, err);
    if (page->title.size == 0) text_append(&page->title, "%s", name);
    cJSON_AddStringToObject(page->run, "title", text_chars(&page->title));
    return fine && add_beat(page, line, err);
}

/* --- the page --- */

static void write_escaped(const char *chars, FILE *out)
{
    for (; *chars != '\0'; chars++) {
        switch (*chars) {
        case '&': fputs("&amp;", out); break;
        case '<': fputs("&lt;", out); break;
        case '>': fputs("&gt;", out); break;
        case '"': fputs("&quot;", out); break;
        default: fputc(*chars, out);
        }
    }
}

/* Nothing in it can end the element: a "<" is written by its number, which JSON allows. */
static void write_json(const cJSON *run, FILE *out)
{
    Text json = {0};
    json_print(run, JSON_ONE_LINE, &json);
    for (const char *at = text_chars(&json); *at != '\0'; at++) {
        if (*at == '<') fputs("\\u003c", out);
        else fputc(*at, out);
    }
    text_deinit(&json);
}

static bool write_page(const Page *page, const char *player, const Text *folder, FILE *out,
                       Error *err)
{
    fputs("<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
          "<meta name=\"viewport\" content=\"width=device-width, viewport-fit=cover\">\n<title>",
          out);
    write_escaped(text_chars(&page->title), out);
    fputs(" - Slotscope</title>\n", out);
    if (player) {
        fputs("<link rel=\"stylesheet\" href=\"", out);
        write_escaped(player, out);
        fputs("player.css\">\n", out);
    } else {
        fputs("<style>", out);
        if (!copy_player(folder, "player.css", out, err)) return false;
        fputs("</style>\n", out);
    }
    fputs("</head>\n<body>\n<noscript>This page requires JavaScript.</noscript>\n<script "
          "type=\"application/json\" id=\"run\">",
          out);
    write_json(page->run, out);
    if (player) {
        fputs("</script>\n<script src=\"", out);
        write_escaped(player, out);
        fputs("player.js\">", out);
    } else {
        fputs("</script>\n<script>", out);
        if (!copy_player(folder, "player.js", out, err)) return false;
    }
    fputs("</script>\n</body>\n</html>\n", out);
    return true;
}

/* "lessons/09-x.lua" is written to 09-x.html, here. */
static void name_output(const char *path, Text *output)
{
    const char *base = text_file_name(path);
    const char *dot = strrchr(base, '.');
    text_append_bytes(output, base,
                      (uint32_t)(dot && dot > base ? (size_t)(dot - base) : strlen(base)));
    text_append(output, ".html");
}

static bool is_page(const char *head)
{
    return strncmp(head, "<!doctype html>\n", 16) == 0 && strstr(head, " - Slotscope</title>\n");
}

static int make_page(Page *page, const CommandLine *line)
{
    Error err = {{0}};
    Text folder = {0}, output = {0};
    OutFile file = {0};
    const char *player = line->values[OPTION_PLAYER].text;
    int status = EXIT_FINE;
    if (line->values[OPTION_OUTPUT].given)
        text_append(&output, "%s", line->values[OPTION_OUTPUT].text);
    else name_output(page->path, &output);
    if (!player && !find_player(&folder))
        status = cli_refuse("the browser player is missing; `make web` builds it");
    else if (!file_read(page->path, TRACE_SIZE_MAX, &page->file, &err))
        status = cli_refuse("%s", err.text);
    page->is_trace = status == EXIT_FINE && file_is_trace(&page->file);
    bool is_named = line->values[OPTION_OUTPUT].given;
    bool fine = status == EXIT_FINE && add_run(page, line, &err) &&
                (is_named || output_check_own(text_chars(&output), is_page, &err)) &&
                outfile_open(&file, text_chars(&output), &err);
    if (fine) fine = write_page(page, player, &folder, file.stream, &err);
    if (fine) fine = outfile_finish(&file, &err);
    else outfile_abandon(&file);
    if (!fine && status == EXIT_FINE) status = cli_refuse("%s", err.text);
    if (fine && page->has_credentials) report_credentials(text_chars(&output));
    if (fine && strcmp(text_chars(&output), "-") != 0)
        report_print(stdout, "%s\n", text_chars(&output));
    text_deinit(&folder);
    text_deinit(&output);
    return status;
}

int cmd_page(const CommandLine *line)
{
    Text path = {0};
    Page page = {0};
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
