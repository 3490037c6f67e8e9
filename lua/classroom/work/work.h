/* work.h -- A WorkRecord logs what a learner did in one scenario: answers, tries, hints and actions. The view saves it
 * as progress, and the teacher grades it (docs/reference/grading.md).
 *
 * Entries are only appended, so a later state of a record begins with every earlier one. */
#ifndef WORK_WORK_H
#define WORK_WORK_H

#include "sim/base/array.h"
#include "sim/base/run_setting.h"
#include "sim/base/slice.h"

#define WORK_ENTRIES_MAX 20000u

typedef enum WorkEntryKind {
    /* `number` counts the PREDICT records of the run, from 1. */
    WORK_PREDICTION, /* `choice` */
    WORK_OUTCOME,    /* the correct answer to the prediction was shown */
    /* `number` counts the TURN records, from 1. */
    WORK_ANSWER,   /* to an exercise: `text` as script_judge has accepted it, and `points` */
    WORK_CARD,     /* `part` is the card; `choice` */
    WORK_TRY,      /* `text` as in ScriptTry; `points` is 1 for a win */
    WORK_SOLUTION, /* the solution was shown; for cards, of card `part`, or of all if that is 0 */
    /* `number` is a goal of a lab, from 1. */
    WORK_HINT, /* hint `part` was shown; in a lesson, `number` is a turn */
    WORK_GOAL, /* the goal was met at `time`; see work_add_goal */
    /* Actions at `time`; see actions.h. */
    WORK_TYPED,    /* `text`, in the terminal of `node` if that is not empty */
    WORK_EVIDENCE, /* `text` */
    WORK_CONTINUE,
    WORK_SKIP,    /* the lab types its own solution */
    WORK_COMMAND, /* `text` is an encoded Command */
    WORK_LUA,     /* `text`; grading never runs it */
    WORK_REWIND,  /* only the first `number` actions remain in effect */
    WORK_KIND_COUNT
} WorkEntryKind;

typedef struct WorkEntry {
    WorkEntryKind kind;
    uint32_t number, part, choice; /* each from 1 */
    uint32_t points;               /* as the learner saw them, until grading replaces them */
    SimTime time;
    const char *text, *node; /* in a record: its own copies, never NULL */
} WorkEntry;

/* The score as the learner last saw it. */
typedef struct WorkSummary {
    uint32_t points, maximum;
    bool is_done;
    uint64_t questions; /* WorkQuestions.hash */
} WorkSummary;

typedef struct WorkRecord {
    Text scenario, title;
    uint64_t edition; /* a hash of the scenario's text */
    Text version;     /* of the program */
    uint64_t seed;
    ARRAY_OF(RunSetting) settings; /* with the profile; its own copies, sorted by name */
    ARRAY_OF(WorkEntry) entries;
    WorkSummary summary;
} WorkRecord;

/* Returns "13-one-slot" for "scenarios/13-one-slot.lua". */
Slice work_scenario_name(const char *path);
/* Initialises an empty record for a run of this scenario. The caller adds the title. */
void work_init(WorkRecord *record, const char *path, Slice source, uint64_t seed,
               const RunSetting *settings, uint32_t setting_count);
void work_deinit(WorkRecord *record);
/* Copies the setting; it replaces one of the same name. */
void work_set(WorkRecord *record, RunSetting setting);

bool work_same_edition(const WorkRecord *a, const WorkRecord *b); /* text and version */
bool work_same_options(const WorkRecord *a, const WorkRecord *b); /* seed and settings */
/* Does `later` begin with the entries of `earlier`? The edition may have changed in between. */
bool work_continues(const WorkRecord *later, const WorkRecord *earlier);

/* Appends a copy of the entry, with "" for each NULL string. Returns false if the record is full. */
bool work_append(WorkRecord *record, WorkEntry entry);
/* Like work_append, for the kinds up to WORK_HINT. It also returns false if the entry adds nothing: it is already
 * recorded, or its prediction or card already has an answer. */
bool work_add_once(WorkRecord *record, WorkEntry entry);
/* Returns the first entry with this kind, number and part, or NULL. */
const WorkEntry *work_find(const WorkRecord *record, WorkEntryKind kind, uint32_t number,
                           uint32_t part);

#endif
