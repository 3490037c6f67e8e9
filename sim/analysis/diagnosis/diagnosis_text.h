/* diagnosis_text.h -- A DiagnosisText is a whole diagnosis laid out as headings, paragraphs and commands, so that
 * `slotscope explain` and `c:explain()` present the same text. */
#ifndef DIAGNOSIS_TEXT_H
#define DIAGNOSIS_TEXT_H

#include "sim/analysis/diagnosis/diagnosis.h"

#define SCRIPT_USAGE                                                                               \
    "Before you run the script, export `REDISCLI_AUTH` for a password, and `CLI_OPTIONS` for "     \
    "options such as `--user` or `--cacert`."

typedef enum DiagnosisLineKind {
    DIAGNOSIS_HEADING,
    DIAGNOSIS_PROSE,  /* a paragraph with markup: *n1* is a node, and `x` a key or a command */
    DIAGNOSIS_COMMAND /* a command line, which must be printed verbatim and never wrapped */
} DiagnosisLineKind;

typedef struct DiagnosisLine {
    DiagnosisLineKind kind;
    char margin[16]; /* printed before the line: its indentation, and any number in a list */
    Text text;
} DiagnosisLine;
typedef ARRAY_OF(DiagnosisLine) DiagnosisText;

/* How the steps of a repair are shown. */
typedef enum RepairForm {
    REPAIRS_FOR_SERVERS,         /* not at all; the caller says how to get the repairs' scripts */
    REPAIRS_FOR_SERVERS_IN_FULL, /* likewise, with more of their risks, and their warnings */
    REPAIRS_FOR_SCENARIO,        /* as Lua lines to add to a scenario */
    REPAIRS_FOR_MESSAGE          /* as shell commands, for a message that a scenario prints */
} RepairForm;

/* Appends the lines of the diagnosis of a run. `names` has the name of each host. */
void diagnosis_text_write(DiagnosisText *layout, const Diagnosis *diagnosis,
                          const char *const *names);
/* Appends the diagnosis without its repairs: what clients experience, the causes and the forecast. Without
 * `names`, it does not repeat the hosts of each cause. */
void diagnosis_text_write_state(DiagnosisText *layout, const Diagnosis *diagnosis,
                                const char *const *names);
void diagnosis_text_write_repairs(DiagnosisText *layout, const Diagnosis *diagnosis,
                                  RepairForm form);
/* Appends the shell script of each repair that has one. */
void diagnosis_text_write_scripts(DiagnosisText *layout, const Diagnosis *diagnosis);
void diagnosis_text_add_commands(DiagnosisText *layout, const char *margin, const Text *lines);
void diagnosis_text_deinit(DiagnosisText *layout);

/* Returns the name of the impact in Lua and JSON: "none", "degraded" or "down". */
const char *impact_id(Impact impact);
const char *outlook_id(Outlook outlook);
const char *outlook_source_id(OutlookSource source);

#endif
