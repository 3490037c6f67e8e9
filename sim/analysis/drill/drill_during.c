/* drill_during.c -- see drill_during.h. Runs with the same outcome and cause are one finding, for any crashed node. */
#include "sim/analysis/drill/drill_during.h"

#include "sim/analysis/export/json.h"
#include "sim/base/text/utf8.h"

#include <stdio.h>
#include <string.h>

typedef struct Run {
    const cJSON *reports;
    uint32_t fault;
    DrillExample example;
} Run;

static double reported(const Run *run, const char *name)
{
    const cJSON *item = cJSON_GetObjectItemCaseSensitive(run->reports, name);
    return cJSON_IsNumber(item) ? item->valuedouble : 0;
}

static void copy_text(char *to, size_t size, const char *from)
{
    snprintf(to, size, "%.*s", (int)utf8_prefix(slice_of(from), (uint32_t)size - 1), from);
}

bool drill_line_is_undisturbed(const char *line)
{
    cJSON *root = json_parse(line);
    bool is_found =
        cJSON_HasObjectItem(cJSON_GetObjectItemCaseSensitive(root, "reports"), "operation took");
    cJSON_Delete(root);
    return is_found;
}

bool drill_chosen_fault(const char *line, const char *part, Text *out)
{
    char name[48];
    cJSON *root = json_parse(line);
    snprintf(name, sizeof(name), "fault %s", part);
    const char *fault = json_text(cJSON_GetObjectItemCaseSensitive(root, "reports"), name);
    bool is_found = fault[0] != '\0';
    text_append(out, "%s", fault);
    cJSON_Delete(root);
    return is_found;
}

/* The first run with a finding becomes its example, and gives it its `words`. */
static void add_finding(Drill *drill, const Run *run, PlaceKind kind, const char *cause,
                        const char *words)
{
    DrillFault *fault = &drill->faults.items[run->fault];
    WeakPlace found = {.kind = kind,
                       .nodes = {DRILL_NONE, DRILL_NONE},
                       .fault = run->fault,
                       .example = run->example};
    copy_text(found.cause, sizeof(found.cause), cause);
    copy_text(found.words, sizeof(found.words), words);
    copy_text(found.repair, sizeof(found.repair), json_text(run->reports, "repair"));
    uint32_t index = 0;
    while (index < drill->places.count &&
           (drill->places.items[index].kind != kind ||
            strcmp(drill->places.items[index].cause, found.cause) != 0))
        index++;
    if (index == drill->places.count) {
        const char *name = run->example.fault;
        found.nodes[0] = cluster_find_node(drill->cluster, name, strcspn(name, " "));
        array_push(NULL, &drill->places, found);
    }
    WeakPlace *place = &drill->places.items[index];
    place->runs++;
    if (place->kinds >> fault->kind & 1) return;
    place->kinds |= 1U << fault->kind;
    place->single = ++place->faults;
    array_push(NULL, &fault->places, index);
}

static void add_loss(Drill *drill, const Run *run)
{
    char words[80];
    bool has_keys = reported(run, "keys lost") > 0;
    double count = reported(run, has_keys ? "keys lost" : "writes lost");
    snprintf(words, sizeof(words), "%.0f %s%s lost.", count,
             has_keys ? "key" : "acknowledged write", count == 1 ? " is" : "s are");
    add_finding(drill, run, PLACE_LOSS, "", words);
}

void during_add_result(Drill *drill, const SweepLine *line, const cJSON *root)
{
    DrillFault *fault = &drill->faults.items[line->group];
    DrillRow *row = &drill->rows[fault->kind];
    Run run = {
        cJSON_GetObjectItemCaseSensitive(root, "reports"), line->group, {.seed = line->seed}};
    const char *ending = json_text(run.reports, "operation");
    const cJSON *at = cJSON_GetObjectItemCaseSensitive(root, "at");
    run.example.at = cJSON_IsNumber(at) ? at->valuedouble : 0;
    copy_text(run.example.fault, sizeof(run.example.fault), json_text(run.reports, "fault"));

    bool is_undisturbed = fault->kind == DRILL_UNDISTURBED;
    bool has_stopped = strcmp(ending, "succeeds") != 0;
    bool is_down = strcmp(json_text(run.reports, "back"), "yes") != 0;
    bool has_lost = reported(&run, "keys lost") + reported(&run, "writes lost") > 0;
    bool is_open = reported(&run, "open slots") > 0;
    bool has_failed = is_down || has_lost || (is_undisturbed && has_stopped);
    if (is_undisturbed && has_stopped) add_finding(drill, &run, PLACE_UNDISTURBED, "", ending);
    if (is_down)
        add_finding(drill, &run, PLACE_OUTAGE, json_text(run.reports, "cause id"),
                    json_text(run.reports, "cause"));
    if (has_lost) add_loss(drill, &run);
    if (is_open && !is_down) add_finding(drill, &run, PLACE_LEFT_OPEN, "", "");

    double outage = reported(&run, "without service"), took = reported(&run, "operation took");
    if (fault->runs++ == 0 || (has_failed && fault->failed == 0)) fault->example = run.example;
    fault->failed += has_failed;
    fault->counts.down += is_down;
    fault->counts.lost += has_lost;
    fault->counts.open += is_open;
    fault->counts.stopped += has_stopped;
    fault->counts.evicting += strcmp(json_text(run.reports, "evicts"), "yes") == 0;
    if (outage > fault->longest) fault->longest = outage;
    if (took > fault->took && !has_stopped) fault->took = took;
    if (reported(&run, "memory percent") > fault->memory_percent)
        fault->memory_percent = reported(&run, "memory percent");
    fault->impact.is_partial = true; /* the scenario need not have a client */
    row->tried++;
    row->survived += !has_failed;
    if (!has_failed && outage > row->impact.outage) row->impact.outage = outage;
    drill->last_writes += reported(&run, "last writes lost") > 0;
}

/* --- in words --- */

static const char *outage_title(const char *cause)
{
    static const char *const titles[][2] = {
        {"import-blocked", "The target refuses all requests"},
        {"no-replica", "A primary has no replica to take over"},
        {"never-synced", "A replica is not ready to take over"},
        {"memory-full", "A full node refuses writes"},
        {"too-few-voters", "Too few primaries are left to vote"}};
    for (size_t i = 0; i < ARRAY_LENGTH(titles); i++)
        if (strcmp(titles[i][0], cause) == 0) return titles[i][1];
    return "The cluster stays down";
}

void during_title(const WeakPlace *place, Text *out)
{
    text_append(out, "%s",
                place->kind == PLACE_UNDISTURBED ? "The operation fails undisturbed"
                : place->kind == PLACE_OUTAGE    ? outage_title(place->cause)
                : place->kind == PLACE_LOSS      ? "Data is lost"
                                                 : "The cluster serves, but a slot stays open");
}

void during_what(const Drill *drill, const WeakPlace *place, Text *out)
{
    const char *fault = place->example.fault, *words = place->words;
    DrillKind kind = drill->faults.items[place->fault].kind;
    text_append(out, "In %u run%s", place->runs, place->runs == 1 ? "" : "s");
    if (kind != DRILL_UNDISTURBED) {
        text_append(out, place->runs == 1 ? ", " : ". In one of them, ");
        if (kind == DRILL_TOOL) text_append(out, "the tool is killed");
        else text_append(out, "%.*s crashes", (int)strcspn(fault, " "), fault);
        text_append(out, " at %.1f s", place->example.at);
    } else if (place->faults > 1) text_append(out, ", even without a failure");
    if (place->kind == PLACE_LEFT_OPEN)
        words = "requests for the slot can fail, or miss keys that have moved.";
    text_append(out, ": %s%s", words, words[0] && words[strlen(words) - 1] == '.' ? "" : ".");
}

void during_help(const WeakPlace *place, Text *out)
{
    const char *help = place->repair[0] ? place->repair : "No repair is known for that run.";
    if (place->kind == PLACE_LOSS) help = "Take a backup before the operation.";
    if (place->kind == PLACE_UNDISTURBED)
        help = strstr(place->words, "OOM ")
                   ? "The data does not fit. Raise maxmemory, delete data, or keep more primaries."
                   : "Remove this cause before the operation.";
    text_append(out, "%s", help);
}

void drill_undisturbed_text(const Drill *drill, Text *out)
{
    const DrillFault *fault = drill->faults.items;
    if (drill->faults.count == 0 || fault->runs == 0) {
        text_append(out, "It is unknown whether the operation succeeds undisturbed.");
        return;
    }
    uint32_t stopped = fault->counts.stopped;
    text_append(out, "Undisturbed, the operation %s in %u of %u runs",
                stopped ? "fails" : "succeeds", stopped ? stopped : fault->runs, fault->runs);
    if (stopped == 0) text_append(out, ", and takes at most %.1f s", fault->took);
    text_append(out, ".");
    if (stopped == 0 && fault->memory_percent > 0)
        text_append(out, " The fullest primary then uses %.0f%% of its memory limit.",
                    fault->memory_percent);
    else if (stopped == 0) text_append(out, " No memory limit is set.");
    if (fault->counts.lost > 0) text_append(out, " It loses data in %u.", fault->counts.lost);
    if (fault->counts.evicting > 0)
        text_append(out, " Nodes reach maxmemory and evict keys in %u.", fault->counts.evicting);
}

void during_failure_text(const Drill *drill, Text *out)
{
    uint32_t runs = 0, failed = 0;
    for (uint32_t kind = DRILL_UNDISTURBED + 1; kind < DRILL_KINDS; kind++) {
        runs += drill->rows[kind].tried;
        failed += drill->rows[kind].tried - drill->rows[kind].survived;
    }
    if (drill->faults.items[0].failed > 0)
        text_append(out, "The operation %s even without a failure.",
                    drill->faults.items[0].counts.stopped > 0 ? "fails" : "loses data");
    else
        text_append(out, "The cluster stays down or loses data in %u of %u runs with a failure.",
                    failed, runs);
}
