/* outline.h -- These functions lay out a whole diagnosis as headings, paragraphs and commands, so that `slotscope
 * explain` and `c:explain()` present the same text. */
#ifndef DIAGNOSIS_OUTLINE_H
#define DIAGNOSIS_OUTLINE_H

#include "sim/analysis/diagnosis/diagnosis.h"

typedef enum OutlineKind {
    OUTLINE_HEADING,
    OUTLINE_PROSE,  /* in the markup of narration */
    OUTLINE_COMMAND /* verbatim; it must not be wrapped */
} OutlineKind;

typedef struct OutlineLine {
    OutlineKind kind;
    char margin[16]; /* the indentation, with the number of an item */
    Text text;
} OutlineLine;
typedef ARRAY_OF(OutlineLine) Outline;

/* How the steps of a repair are shown. */
typedef enum RepairForm {
    REPAIRS_FOR_SERVERS,  /* as commands; call outline_write_scripts afterwards */
    REPAIRS_FOR_SCENARIO, /* as Lua */
    REPAIRS_FOR_MESSAGE   /* as commands, in a message of a scenario */
} RepairForm;

/* Appends the lines of the diagnosis of a run. `names` has the name of each host. */
void outline_write(Outline *outline, const Diagnosis *diagnosis, const char *const *names);
/* The two parts of outline_write: the state with its causes and forecast, and the repairs. */
void outline_write_state(Outline *outline, const Diagnosis *diagnosis, const char *const *names);
void outline_write_repairs(Outline *outline, const Diagnosis *diagnosis, RepairForm form);
/* Appends the checked shell script of each repair that has one. */
void outline_write_scripts(Outline *outline, const Diagnosis *diagnosis);
void outline_add_commands(Outline *outline, const char *margin, const Text *lines);
void outline_deinit(Outline *outline);

/* These return the identifiers used in scripts and JSON, such as "degraded" and "recovers". */
const char *impact_id(Impact impact);
const char *outlook_id(Outlook outlook);

#endif
