/* script_errors.c -- fills the banner; see script_errors.h. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/draw/letters.h"

#include <stdlib.h>
#include <string.h>

#define ITEMS_NAMED   3U /* of failed expectations, and of warnings */
#define RESULTS_NAMED 6U

uint32_t script_errors_line(const char *message, const char *name)
{
    size_t size = strlen(name);
    if (strncmp(message, name, size) != 0 || message[size] != ':') return 0;
    return (uint32_t)strtoul(message + size + 1, NULL, 10);
}

Banner script_errors_banner(const char *message, const char *name, const char *text)
{
    Banner banner = {0};
    uint32_t line = script_errors_line(message, name);
    size_t folder = (size_t)(text_file_name(name) - name);
    error_set(&banner.title, "%s", message + (strncmp(message, name, folder) == 0 ? folder : 0));
    for (uint32_t i = 1; i < line && *text; text++) i += *text == '\n';
    text += strspn(text, " \t");
    uint32_t size = line > 0 ? (uint32_t)strcspn(text, "\n") : 0;
    if (size >= sizeof(banner.line)) size = letters_whole(text, sizeof(banner.line) - 1);
    memcpy(banner.line, text, size);
    return banner;
}

static Banner describe_failure(const App *app)
{
    const Source *source = &app->source;
    Banner banner = script_errors_banner(source->failure.text, source->name, source->text);
    SimTime time = script_failed_at(source->script);
    if (time != SIM_TIME_NEVER)
        error_set(&banner.detail, "The script ends there, at %.1f s.%s", (double)time / 1e9,
                  app->file.is_watched ? " Save the file to run it again." : "");
    return banner;
}

/* Warnings are for the author. Those that the run itself shows, or that the viewer has caused, are left out. */
static bool shows_warnings(const App *app)
{
    return app->file.is_watched && app->source.by_hand.count == 0 &&
           (app->file.is_edited || !lesson_is_available(app));
}

static Records records_at(const App *app, TraceType type, SimTime time)
{
    const Trace *trace = app->source.trace;
    return records_between(&app->index.records, (int)type,
                           time > 0 ? trace_last_at(trace, time - 1) : 0,
                           trace_last_at(trace, time));
}

/* Returns whether a fault has stopped an operation at `time`. The story describes such a failure, which is what the
 * scenario is about. */
static bool has_stopped_operation(const App *app, SimTime time)
{
    Records ends = records_at(app, TRACE_OPERATION_ENDED, time);
    for (TraceRecord end; records_take_first(&ends, &end);)
        if (run_facts_is_stopped_by_fault(app->index.facts, &end)) return true;
    return false;
}

/* The failure of an operation is judged only when the trace has been read up to it. */
static bool is_for_author(const App *app, const ScriptWarning *warning)
{
    if (warning->is_said) return false;
    return !warning->is_logged ||
           (app->index.seq >= trace_last_at(app->source.trace, warning->time) &&
            !has_stopped_operation(app, warning->time));
}

static bool is_in_caption(const App *app, const ScriptWarning *warning)
{
    const RunFacts *facts = app->index.facts;
    Records records =
        records_at(app, warning->is_logged ? TRACE_OPERATION_ENDED : TRACE_EXPECT, warning->time);
    for (TraceRecord record; records_take_first(&records, &record);)
        if (record.type == TRACE_EXPECT
                ? !record.u.EXPECT.held
                : run_facts_is_stopped_by_fault(facts, &record) &&
                      migrations_of_operation(&facts->migrations,
                                              record.u.OPERATION_ENDED.operation))
            return true;
    return false;
}

void script_errors_skip_captioned(App *app)
{
    uint32_t count, *next = &app->run.warning_count;
    const ScriptWarning *warnings = script_warnings(app->source.script, &count);
    while (*next < count && warnings[*next].time <= app->time &&
           is_in_caption(app, &warnings[*next]))
        ++*next;
}

static void begin_row(Text *out)
{
    text_append(out, "%s", out->size > 0 ? "\n" : "");
}

/* Appends the warnings from index `first` on, each in a row. Unless `only` is 0, they must be about that line. */
static void append_warnings(const App *app, uint32_t first, uint32_t only, Text *out)
{
    uint32_t count = 0, listed = 0;
    const ScriptWarning *warnings = script_warnings(app->source.script, &count);
    for (uint32_t i = first; i < count && listed < ITEMS_NAMED; i++) {
        uint32_t line = warnings[i].line;
        if (line == 0 || (only > 0 && line != only) || !is_for_author(app, &warnings[i])) continue;
        begin_row(out);
        text_append(out, "Line %u: %s: %s.", line, warnings[i].problem.text,
                    warnings[i].reason.text);
        listed++;
    }
}

/* During the run, the banner has only the warnings about one line, so that it leaves room for the picture. */
static Banner describe_warnings(const App *app)
{
    const Source *source = &app->source;
    uint32_t count = 0, first = 0;
    Text detail = {0};
    Error title;
    if (!shows_warnings(app) || app->file.hides_hint) return (Banner){0};
    const ScriptWarning *warnings = script_warnings(source->script, &count);
    while (first < count && !is_for_author(app, &warnings[first])) first++;
    if (first == count) return (Banner){0};
    const ScriptWarning *warning = &warnings[first];
    if (warning->line == 0) error_set(&title, "%s: %s", source->name, warning->problem.text);
    else error_set(&title, "%s:%u: %s", source->name, warning->line, warning->problem.text);
    Banner banner = script_errors_banner(title.text, source->name, source->text);
    text_append(&detail, "%s.", warning->reason.text);
    append_warnings(app, first + 1, warning->line, &detail);
    error_set(&banner.detail, "%s", detail.chars);
    banner.can_close = true;
    text_deinit(&detail);
    return banner;
}

Error script_errors_summary(const App *app)
{
    const RunScreen *screen = &app->run.screen;
    Error summary = {{0}};
    Text text = {0};
    TraceRecord record;
    uint32_t count = 0;
    if (!app_shows(app, &run_screen_kind) || app->source.status != SCRIPT_FINISHED ||
        app->source.by_hand.count > 0 || app->run.read.seq < trace_count(app->source.trace))
        return summary;
    ClientImpact impact = episodes_result(screen->episodes).verdict->impact;
    if (impact.has_requests)
        text_append(&text, "outage %s s%s", impact_seconds(impact.outage).chars,
                    impact.is_open || impact.is_unserved ? ", not ended" : "");
    Records all = records_between(&app->index.records, TRACE_REPORT, 0, UINT64_MAX);
    while (records_take_first(&all, &record)) {
        if (count++ >= RESULTS_NAMED) continue;
        text_append(&text, "%s%s = ", text.size > 0 ? "; " : "",
                    figure_text(record.u.REPORT.name).chars);
        text_append(&text, "%s", figure_text(record.u.REPORT.value).chars);
    }
    if (count > RESULTS_NAMED) text_append(&text, "; and %u more", count - RESULTS_NAMED);
    error_set(&summary, "%s", text_chars(&text));
    text_deinit(&text);
    return summary;
}

static void append_results(const App *app, Text *out)
{
    Error now = script_errors_summary(app);
    const char *before = app->file.before.text;
    /* The end card has the outage, so that is repeated only for a comparison. */
    if (!now.text[0] ||
        (!before[0] &&
         records_between(&app->index.records, TRACE_REPORT, 0, UINT64_MAX).count == 0))
        return;
    begin_row(out);
    text_append(out, "Results: %s.", now.text);
    if (strcmp(before, now.text) == 0) text_append(out, " They are the same as before your edit.");
    else if (before[0]) text_append(out, "\nBefore your edit: %s.", before);
}

typedef struct CheckCounts {
    uint32_t all, passed;
} CheckCounts;

/* Names the failed expectations in the title, except for those that the user has caused. */
static CheckCounts name_failures(const App *app, Banner *banner)
{
    Records all = records_between(&app->index.records, TRACE_EXPECT, 0, UINT64_MAX);
    TraceRecord record;
    Text names = {0};
    CheckCounts counts = {0};
    uint32_t failed = 0;
    for (; records_take_first(&all, &record); counts.all++) {
        counts.passed += record.u.EXPECT.held;
        if (!run_screen_reports_failure(&app->run.screen, &record) || failed++ >= ITEMS_NAMED)
            continue;
        if (failed == 1 && app->file.is_watched && run_screen_is_end(&app->run.screen))
            banner->moment = record.time;
        text_append(&names, "%s\"%s\" at %.1f s", failed > 1 ? "; " : "",
                    figure_text(record.u.EXPECT.text).chars, (double)record.time / 1e9);
    }
    if (failed > ITEMS_NAMED) text_append(&names, "; and %u more", failed - ITEMS_NAMED);
    if (failed > 0)
        error_set(&banner->title, "Failed expectation%s: %s.%s", failed > 1 ? "s" : "", names.chars,
                  banner->moment > 0 ? " Click here to see that moment." : "");
    text_deinit(&names);
    return counts;
}

uint32_t script_errors_passed(const App *app)
{
    Banner banner = {0};
    bool is_known = app->source.status == SCRIPT_FINISHED &&
                    app->run.read.seq >= trace_count(app->source.trace);
    CheckCounts counts = is_known ? name_failures(app, &banner) : (CheckCounts){0};
    return counts.passed == counts.all ? counts.passed : 0;
}

/* The expectations and the results of a script that has ended. Only its author is told of a success. */
static Banner describe_outcome(const App *app)
{
    Banner banner = {0};
    Text detail = {0};
    CheckCounts counts = name_failures(app, &banner);
    uint32_t count = counts.all;
    if (shows_warnings(app)) append_warnings(app, 0, 0, &detail);
    bool has_warnings = detail.size > 0;
    if (app->file.is_watched && run_screen_is_end(&app->run.screen)) append_results(app, &detail);
    error_set(&banner.detail, "%s", text_chars(&detail));
    if (counts.passed == count && app->file.is_watched && !app->file.hides_hint &&
        count + detail.size > 0) {
        if (count == 0)
            error_set(&banner.title, has_warnings ? "The script has ended with warnings."
                                                  : "The script has no expectations.");
        else
            error_set(&banner.title, "%u of %u expectations passed%s.", count, count,
                      has_warnings ? ", with warnings" : "");
        banner.is_neutral = !has_warnings;
        banner.can_close = true;
    }
    text_deinit(&detail);
    return banner;
}

void script_errors_show(App *app)
{
    LessonScreen *lesson = &app->lesson.screen;
    const RunScreen *screen = &app->run.screen;
    Banner *banner = &lesson->surface.banner;
    bool is_run = app_shows(app, &run_screen_kind), is_lesson = !run_is_shown(app);
    bool is_last = is_run && app->file.is_watched && app->source.status == SCRIPT_FINISHED &&
                   !screen->is_endless && app->time >= source_end(&app->source);
    *banner = app->file.refusal;
    /* The end card of a lesson gives the error itself. */
    if (banner->title.text[0] || (is_lesson && lesson->beat >= lesson->beats.count)) return;
    if (app->source.status == SCRIPT_FAILED) *banner = describe_failure(app);
    else if (is_last || (is_run && run_screen_is_end(screen))) *banner = describe_outcome(app);
    if (!banner->title.text[0] && (is_run || is_lesson)) *banner = describe_warnings(app);
}
