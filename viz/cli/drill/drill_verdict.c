/* drill_verdict.c -- see drill_verdict.h. */
#include "viz/cli/drill/drill_verdict.h"

#include "sim/base/text/quote.h"
#include "viz/cli/cli.h"
#include "viz/cli/drill/drill_print.h"
#include "viz/cli/drill/drill_report.h"

#include <inttypes.h>

bool drill_outputs_open(DrillOutputs *outputs, const OptionValue *values, Error *err)
{
    const char *json = values[OPTION_JSON].text, *junit = values[OPTION_JUNIT].text;
    const char *folder = values[OPTION_OUTPUT].text;
    if ((json || junit) && folder && !output_make_folder(folder, err)) return false;
    if ((json && !outfile_open(&outputs->json, json, err)) ||
        (junit && !outfile_open(&outputs->junit, junit, err)))
        return false;
    outputs->is_quiet = outputs->json.stream == stdout || outputs->junit.stream == stdout;
    return true;
}

void drill_outputs_abandon(DrillOutputs *outputs)
{
    outfile_abandon(&outputs->json);
    outfile_abandon(&outputs->junit);
}

static bool write_report(OutFile *file, DrillWriter *write, const DrillReport *report, Error *err)
{
    if (!file->stream) return true;
    Text document = {0};
    write(report, &document);
    bool ok = outfile_write(file, text_chars(&document), document.size, err);
    text_deinit(&document);
    return ok;
}

static void print_folder(const char *folder)
{
    Text word = {0};
    quote_shell_path(&word, folder);
    report_line("slotscope view %s", text_chars(&word));
    text_deinit(&word);
}

int drill_conclude(DrillOutputs *outputs, const DrillSubject *subject, const DrillCluster *cluster,
                   const Runs *runs)
{
    Drill drill;
    Error err = {{0}};
    DrillReport report = {&drill, &runs->plan, subject, &runs->results};
    drill_read(&drill, cluster, &runs->plan, &runs->results);
    if (!outputs->is_quiet) drill_print(&drill, &runs->plan, subject);
    if (!outputs->is_quiet && runs->folder) print_folder(runs->folder);
    int status = drill.verdict == VERDICT_SURVIVES ? EXIT_FINE : EXIT_NOT_HELD;
    if (interrupt_signal) status = 128 + interrupt_signal;
    if (!write_report(&outputs->json, drill_write_json, &report, &err) ||
        !write_report(&outputs->junit, drill_write_junit, &report, &err))
        status = cli_refuse("%s", err.text);
    drill_deinit(&drill);
    return status;
}

int drill_conclude_part(const DrillCluster *cluster, const Runs *runs)
{
    Drill drill;
    uint32_t failed = 0;
    drill_read(&drill, cluster, &runs->plan, &runs->results);
    for (uint32_t i = 0; i < drill.faults.count; i++) failed += drill.faults.items[i].failed;
    report_line("Part %" PRIu64 " of %" PRIu64 ": %" PRIu64 " run%s, %u not survived, %u without a "
                "result",
                runs->part, runs->parts, drill.runs, drill.runs == 1 ? "" : "s", failed,
                drill.broken);
    report_line("slotscope merge combines the parts, and gives the verdict.");
    int status = drill.has_failure || drill.broken > 0 ? EXIT_NOT_HELD : EXIT_FINE;
    drill_deinit(&drill);
    return interrupt_signal ? 128 + interrupt_signal : status;
}
