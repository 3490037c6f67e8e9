/* diagnosis_text.c -- This file lays out a diagnosis as headings, paragraphs and commands (diagnosis_text.h). */
#include "sim/analysis/diagnosis/diagnosis_text.h"

#include "sim/analysis/diagnosis/causes/defects.h"

#include <stdio.h>
#include <string.h>

#define NAMES_MAX 8 /* the most hosts named for one cause; further ones are only counted */
#define MARGIN    "  "
#define IN_ITEM   "     "

const char *impact_id(Impact impact)
{
    static const char *const ids[] = {
        [IMPACT_NONE] = "none", [IMPACT_DEGRADED] = "degraded", [IMPACT_DOWN] = "down"};
    return ids[impact];
}

const char *outlook_id(Outlook outlook)
{
    static const char *const ids[] = {[OUTLOOK_HEALTHY] = "healthy",
                                      [OUTLOOK_RECOVERS] = "recovers",
                                      [OUTLOOK_STAYS] = "stays",
                                      [OUTLOOK_UNKNOWN] = "unknown"};
    return ids[outlook];
}

const char *outlook_source_id(OutlookSource source)
{
    return source == SOURCE_MODEL ? "model" : source == SOURCE_BRANCH ? "branch" : "state";
}

/* Appends a line to the layout. Returns its text for the caller to extend, valid until the next line is added. */
static Text *add_line(DiagnosisText *layout, DiagnosisLineKind kind, const char *margin,
                      const char *text)
{
    DiagnosisLine line = {.kind = kind};
    snprintf(line.margin, sizeof(line.margin), "%s", margin);
    text_append(&line.text, "%s", text);
    array_push(NULL, layout, line);
    return &layout->items[layout->count - 1].text;
}

static Text *add_item(DiagnosisText *layout, uint32_t index, const Text *text)
{
    char margin[16];
    snprintf(margin, sizeof(margin), "%3u. ", index + 1);
    return add_line(layout, DIAGNOSIS_PROSE, margin, text_chars(text));
}

static void add_cause(DiagnosisText *layout, uint32_t index, const Cause *cause,
                      const char *const *names)
{
    const Hosts *hosts = &cause->hosts;
    const char *rule = cause_rule(cause->kind);
    add_item(layout, index, &cause->text);
    if (cause->defect != DEFECT_NONE)
        add_line(layout, DIAGNOSIS_PROSE, IN_ITEM, text_chars(&cause->defect_text));
    Text *details = add_line(layout, DIAGNOSIS_PROSE, IN_ITEM, "Cause: ");
    text_append(details, "%s", cause_id(cause->kind));
    for (uint32_t i = 0; names && i < hosts->count && i < NAMES_MAX; i++)
        text_append(details, "%s*%s*", i == 0 ? " (" : ", ", names[hosts->items[i]]);
    if (names && hosts->count > NAMES_MAX)
        text_append(details, " and %u more", hosts->count - NAMES_MAX);
    text_append(details, "%s.", names && hosts->count > 0 ? ")" : "");
    if (rule[0] != '\0') text_append(details, " Rule: protocol %s.", rule);
    if (cause->defect != DEFECT_NONE)
        text_append(details, " See " DEFECTS_PAGE "#%s.", defect_id(cause->defect));
}

/* Adds one repair. Its risks are printed before its commands, so that they are read first. */
static bool is_for_servers(RepairForm form)
{
    return form == REPAIRS_FOR_SERVERS || form == REPAIRS_FOR_SERVERS_IN_FULL;
}

static void add_repair(DiagnosisText *layout, uint32_t index, const Repair *repair, RepairForm form)
{
    add_item(layout, index, &repair->title);
    if (is_for_servers(form)) {
        bool is_brief = form == REPAIRS_FOR_SERVERS;
        Text *summary = add_line(layout, DIAGNOSIS_PROSE, IN_ITEM,
                                 text_chars(is_brief ? &repair->summary : &repair->loss));
        if (!is_brief && repair->warning.size > 0)
            text_append(summary, " %s", repair->warning.chars);
        if (repair_has_script(repair)) return;
        text_append(summary, " There is no script.");
        diagnosis_text_add_commands(layout, IN_ITEM MARGIN, &repair->script);
        return;
    }
    Text *result = add_line(layout, DIAGNOSIS_PROSE, IN_ITEM,
                            repair->is_tested ? "Tested: it takes " : "Untested");
    if (repair->is_tested) text_append_span(result, repair->takes);
    text_append(result, ". %s",
                repair->loss.size > 0 ? text_chars(&repair->loss)
                : repair->had_keys    ? "It loses no key of this run."
                : repair->is_tested ? "The cluster has no keys, so this proves nothing about loss."
                                    : "It may lose data.");
    if (repair->warning.size > 0)
        add_line(layout, DIAGNOSIS_PROSE, IN_ITEM, text_chars(&repair->warning));
    diagnosis_text_add_commands(layout, IN_ITEM MARGIN,
                                form == REPAIRS_FOR_SCENARIO ? &repair->lua : &repair->commands);
}

void diagnosis_text_add_commands(DiagnosisText *layout, const char *margin, const Text *lines)
{
    for (const char *at = text_chars(lines); *at != '\0';) {
        uint32_t size = (uint32_t)strcspn(at, "\n");
        text_append_bytes(add_line(layout, DIAGNOSIS_COMMAND, margin, ""), at, size);
        at += size + (at[size] == '\n');
    }
}

static void add_usage(DiagnosisText *layout, const Diagnosis *diagnosis, RepairForm form)
{
    static const char *const usage[] = {
        [REPAIRS_FOR_SCENARIO] = "Add the lines of a repair to the scenario, at this moment.",
        [REPAIRS_FOR_MESSAGE] = "For real servers, use the scripts of `slotscope explain`."};
    for (uint32_t i = 0; usage[form] && i < diagnosis->repairs.count; i++) {
        const Repair *repair = &diagnosis->repairs.items[i];
        if (form == REPAIRS_FOR_MESSAGE && !strstr(text_chars(&repair->commands), "-cli "))
            continue;
        add_line(layout, DIAGNOSIS_PROSE, MARGIN, usage[form]);
        return;
    }
}

void diagnosis_text_write_state(DiagnosisText *layout, const Diagnosis *diagnosis,
                                const char *const *names)
{
    add_line(layout, DIAGNOSIS_HEADING, "", "What clients experience");
    add_line(layout, DIAGNOSIS_PROSE, MARGIN, text_chars(&diagnosis->clients));
    if (diagnosis_is_healthy(diagnosis) && diagnosis->lost_keys + diagnosis->keys_at_risk > 0)
        add_line(layout, DIAGNOSIS_PROSE, MARGIN, text_chars(&diagnosis->forecast));
    if (diagnosis_is_healthy(diagnosis)) return;

    add_line(layout, DIAGNOSIS_HEADING, "", "Why");
    for (uint32_t i = 0; i < diagnosis->causes.count; i++)
        add_cause(layout, i, &diagnosis->causes.items[i], names);
    if (diagnosis->reasons.count > 0)
        add_line(layout, DIAGNOSIS_HEADING, "", "What the nodes report");
    for (uint32_t i = 0; i < diagnosis->reasons.count; i++)
        add_item(layout, i, &diagnosis->reasons.items[i].text);

    add_line(layout, DIAGNOSIS_HEADING, "", "Whether it recovers");
    add_line(layout, DIAGNOSIS_PROSE, MARGIN, text_chars(&diagnosis->forecast));
}

void diagnosis_text_write_repairs(DiagnosisText *layout, const Diagnosis *diagnosis,
                                  RepairForm form)
{
    if (diagnosis->repairs.count == 0) return;

    add_line(layout, DIAGNOSIS_HEADING, "",
             is_for_servers(form)
                 ? "What would help (untested; do one, then collect the lists again)"
             : diagnosis->repairs.count == 1 ? "What would help"
                                             : "What would help (any one of these)");
    add_usage(layout, diagnosis, form);
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++)
        add_repair(layout, i, &diagnosis->repairs.items[i], form);
}

void diagnosis_text_write_scripts(DiagnosisText *layout, const Diagnosis *diagnosis)
{
    for (uint32_t i = 0; i < diagnosis->repairs.count; i++) {
        const Repair *repair = &diagnosis->repairs.items[i];
        if (!repair_has_script(repair)) continue;
        text_append(add_line(layout, DIAGNOSIS_HEADING, "", ""), "Script for repair %u", i + 1);
        Text *usage = add_line(layout, DIAGNOSIS_PROSE, MARGIN, text_chars(&repair->title));
        text_append(usage, ". Paste the whole block, from `(` to `)`. " SCRIPT_USAGE);
        diagnosis_text_add_commands(layout, MARGIN, &repair->script);
    }
}

void diagnosis_text_write(DiagnosisText *layout, const Diagnosis *diagnosis,
                          const char *const *names)
{
    diagnosis_text_write_state(layout, diagnosis, names);
    diagnosis_text_write_repairs(layout, diagnosis, REPAIRS_FOR_SCENARIO);
}

void diagnosis_text_deinit(DiagnosisText *layout)
{
    for (uint32_t i = 0; i < layout->count; i++) text_deinit(&layout->items[i].text);
    array_deinit(NULL, layout);
}
