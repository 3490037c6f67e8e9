/* read_errors.c -- This file recognises error messages that a pasted text has in place of a reply (reading.h). */
#include "sim/base/text/scan.h"
#include "sim/twin/read/reading.h"

#include <string.h>

static const char *const asked_names[] = {[ASKED_UNKNOWN] = "commands",
                                          [ASKED_NODES] = "CLUSTER NODES",
                                          [ASKED_SHARDS] = "CLUSTER SHARDS",
                                          [ASKED_SLOTS] = "CLUSTER SLOTS",
                                          [ASKED_CLUSTER_INFO] = "CLUSTER INFO",
                                          [ASKED_INFO] = "INFO",
                                          [ASKED_CONFIG] = "CONFIG GET",
                                          [ASKED_DBSIZE] = "DBSIZE",
                                          [ASKED_MIGRATIONS] = "lists of atomic migrations",
                                          [ASKED_HIDDEN_KEYS] = "counts of hidden keys",
                                          [ASKED_OTHER] = "commands"};

/* Returns the error code with which the line begins, or NULL. The rest of an error is never shown, because it can
 * repeat the command's arguments. */
static const char *find_error(Slice line)
{
    static const char *const kinds[] = {
        "ERR unknown command", "ERR",     "NOPERM", "NOAUTH", "WRONGPASS",
        "AUTH failed",         "LOADING", "BUSY",   "DENIED", "MASTERDOWN",
        "CLUSTERDOWN"};
    line = scan_from(line, scan_starts(line, "(error) ") ? 8 : scan_starts(line, "-"));
    for (size_t i = 0; i < ARRAY_LENGTH(kinds); i++) {
        if (scan_starts(line, kinds[i]) && scan_at(line, (uint32_t)strlen(kinds[i]), " :"))
            return kinds[i];
    }
    return NULL;
}

/* If the line says that a node did not reply ("Could not connect to ...", "Error: ..."), appends the reason. */
static bool append_silence(Reading *reading, Slice line, Text *out)
{
    TwinView *view = reading_view(reading);
    if (!scan_starts(line, "Could not connect") && !scan_starts(line, "Error: ") &&
        !scan_starts(line, "I/O error"))
        return false;
    /* The error follows no known command, so the report does not quote its text. */
    if (reading->asked == ASKED_UNKNOWN) {
        text_append(out, "no answer");
        return true;
    }
    while (scan_has(line, ": ")) line = scan_from(line, scan_find(line, 0, ": ") + 2);
    view->is_silent = true;
    text_append(out, TWIN_PRIVATE("%s: %.*s"), view->address,
                line.size < 100 ? (int)line.size : 100, line.chars);
    return true;
}

/* Whether the line refuses a command that managed services, ACL users or some releases lack, which is no fault. */
static bool is_optional_command_refused(const Reading *reading, Slice line)
{
    if (reading->asked == ASKED_HIDDEN_KEYS && scan_has(line, "ERR ")) return true;
    return (reading->asked == ASKED_CONFIG || reading->asked == ASKED_SHARDS ||
            reading->asked == ASKED_CLUSTER_INFO || reading->asked == ASKED_MIGRATIONS ||
            reading->asked == ASKED_HIDDEN_KEYS) &&
           (scan_has(line, "ERR unknown") || scan_has(line, "ERR Unknown") ||
            scan_has(line, "NOPERM"));
}

bool reading_error(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at);
    Text topic = {0}, cause = {0};
    if (find_error(line)) text_append(&cause, "%s", find_error(line));
    else if (!append_silence(reading, line, &cause)) return false;
    TwinPlace place = reading_place(reading, reading->at, reading->at);
    bool is_optional = is_optional_command_refused(reading, line);
    if (reading->asked != ASKED_UNKNOWN) place.view = reading->view;
    reading_view(reading)->has_data = true;
    text_append(&topic, reading_view(reading)->is_silent ? "unanswered %s" : "failed %s",
                asked_names[reading->asked]);
    /* The loop of a diagnosis sends Valkey's command to every server. */
    if (is_optional && reading->asked == ASKED_MIGRATIONS && !scan_has(line, "NOPERM"))
        account_routine(reading->twin, "prompts and headings");
    else if (!is_optional && reading_find_problem(reading, line, SEVERITY_ERROR, 0))
        account_cite_diagnostic(reading->twin, place, text_chars(&topic), text_chars(&cause));
    else account_cite(reading->twin, TWIN_UNUSED, place, text_chars(&topic), text_chars(&cause));
    text_deinit(&topic);
    text_deinit(&cause);
    reading->is_understood = true;
    return true;
}
