/* diagnosis_text.h -- A DiagnosisText is a whole diagnosis laid out as headings, paragraphs and commands, so that
 * `slotscope explain` and `c:explain()` present the same text. */
#ifndef DIAGNOSIS_TEXT_H
#define DIAGNOSIS_TEXT_H

#include "sim/analysis/diagnosis/diagnosis.h"

typedef enum DiagnosisLineKind {
    DIAGNOSIS_HEADING,
    DIAGNOSIS_PROSE,  /* in the markup of narration */
    DIAGNOSIS_COMMAND /* verbatim; it must not be wrapped */
} DiagnosisLineKind;

typedef struct DiagnosisLine {
    DiagnosisLineKind kind;
    char margin[16]; /* the indentation, with the number of an item */
    Text text;
} DiagnosisLine;
typedef ARRAY_OF(DiagnosisLine) DiagnosisText;

/* How the steps of a repair are shown. */
typedef enum RepairForm {
    REPAIRS_FOR_SERVERS,  /* as commands; call diagnosis_text_write_scripts afterwards */
    REPAIRS_FOR_SCENARIO, /* as Lua */
    REPAIRS_FOR_MESSAGE   /* as commands, in a message of a scenario */
} RepairForm;

/* Appends the lines of the diagnosis of a run. `names` has the name of each host. */
void diagnosis_text_write(DiagnosisText *layout, const Diagnosis *diagnosis,
                          const char *const *names);
/* The two parts of diagnosis_text_write: the state with its causes and forecast, and the repairs. */
void diagnosis_text_write_state(DiagnosisText *layout, const Diagnosis *diagnosis,
                                const char *const *names);
void diagnosis_text_write_repairs(DiagnosisText *layout, const Diagnosis *diagnosis,
                                  RepairForm form);
/* Appends the checked shell script of each repair that has one. */
void diagnosis_text_write_scripts(DiagnosisText *layout, const Diagnosis *diagnosis);
void diagnosis_text_add_commands(DiagnosisText *layout, const char *margin, const Text *lines);
void diagnosis_text_deinit(DiagnosisText *layout);

/* These return the identifiers used in scripts and JSON, such as "degraded" and "recovers". */
const char *impact_id(Impact impact);
const char *outlook_id(Outlook outlook);

#endif
