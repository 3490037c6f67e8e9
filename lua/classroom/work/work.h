/* work.h -- A WorkRecord logs what a learner did in one scenario: answers, tries, hints and actions. The view saves it
 * as progress, and the teacher grades it (docs/reference/grading.md).
 *
 * Entries are only appended, so a later state of a record begins with every earlier one. */
#ifndef WORK_WORK_H
#define WORK_WORK_H

#include "sim/base/array.h"
#include "sim/base/run_setting.h"
#include "sim/base/slice.h"
#include "sim/config/rules.h"

#define WORK_ENTRIES_MAX 20000u

typedef enum WorkEntryKind {
    /* In the entries for predictions, `number` says which prediction of the run is meant, from 1. */
    WORK_PREDICTION, /* the learner predicted `choice` */
    WORK_OUTCOME,    /* the correct answer to the prediction was shown */
    /* In the entries for the learner's turns, `number` says which turn of the lesson is meant, from 1. */
    WORK_ANSWER,   /* the learner answered an exercise with `text`, and got `points` */
    WORK_CARD,     /* the learner picked `choice` for item (card) `part` of an exercise */
    WORK_TRY,      /* a try at a knob or challenge, in `text`; `points` is 1 for a win */
    WORK_SOLUTION, /* the learner saw the solution of item `part`, or of the whole turn if 0 */
    /* In the entries for labs, `number` says which goal is meant, from 1. */
    WORK_HINT, /* hint number `part` was shown for lab goal or lesson turn `number` */
    WORK_GOAL, /* the learner met lab goal `number` at `time` */
    /* The remaining kinds are actions that change the run at `time`, and that a replay can repeat (actions.h). */
    WORK_TYPED,    /* the learner typed `text`, in the terminal of `node` if that is not empty */
    WORK_EVIDENCE, /* the learner selected the output line `text` as evidence for a lab goal */
    WORK_CONTINUE,
    WORK_SKIP,    /* the learner skipped a goal, so the lab typed its own solution */
    WORK_COMMAND, /* the learner injected a fault; `text` is the Command in hexadecimal */
    WORK_LUA,     /* the learner ran the line of Lua in `text`; grading never runs it */
    WORK_REWIND,  /* an undo: only the learner's first `number` actions remain in effect */
    WORK_KIND_COUNT
} WorkEntryKind;

typedef struct WorkEntry {
    WorkEntryKind kind;
    uint32_t number, part, choice; /* which question, item and choice, each from 1 */
    uint32_t points;               /* as the learner saw them, until grading replaces them */
    SimTime time;
    const char *text, *node; /* copied when the entry is added to a WorkRecord; then never NULL */
} WorkEntry;

/* The score as the learner last saw it. */
typedef struct WorkSummary {
    uint32_t points, maximum;
    bool is_done;
    uint64_t questions; /* a hash of the questions that were scored (WorkQuestions.hash) */
} WorkSummary;

typedef struct WorkRecord {
    Text scenario, title;
    uint64_t edition; /* a hash of the scenario's text */
    Text version;     /* the version of Slotscope in which the work was done */
    uint64_t seed;
    ARRAY_OF(RunSetting) settings; /* the run's --set and --profile values; owned, sorted by name */
    ARRAY_OF(WorkEntry) entries;
    WorkSummary summary;
    /* A random number from the first save, and those of merged records. Work from before release 1.5 has none. */
    ARRAY_OF(uint64_t) ids;
    uint32_t resets; /* how often the learner has deleted earlier work on this scenario */
} WorkRecord;

/* Returns "13-one-slot" for "scenarios/13-one-slot.lua". */
Slice work_scenario_name(const char *path);
uint64_t work_edition(Slice source); /* the value of WorkRecord.edition for a scenario's text */
/* Initialises an empty record for a run of this scenario. The caller adds the title. */
void work_init(WorkRecord *record, const char *path, Slice source, uint64_t seed,
               const RunSetting *settings, uint32_t setting_count);
void work_deinit(WorkRecord *record);
/* Stores a copy of a setting in the work record, replacing any setting of the same name. */
void work_set(WorkRecord *record, RunSetting setting);

/* Returns whether both records are from the same scenario text and the same version of Slotscope. */
bool work_same_edition(const WorkRecord *a, const WorkRecord *b);
void work_set_version(WorkRecord *record, const char *version);
RulesEdition work_rules_edition(const WorkRecord *record); /* under which the work was done */
bool work_same_options(const WorkRecord *a, const WorkRecord *b); /* compares seed and settings */
/* Returns whether `later` begins with all entries of `earlier`, as a later save does. Their editions may differ. */
bool work_continues(const WorkRecord *later, const WorkRecord *earlier);

/* Appends a copy of the entry, with "" for each NULL string. Returns false if the record is full. */
bool work_append(WorkRecord *record, WorkEntry entry);
/* Appends a copy of an entry that is not an action. Returns false if the record is full or the entry adds nothing: it
 * is already recorded, or its prediction or card (item of an exercise) already has an answer. */
bool work_add_once(WorkRecord *record, WorkEntry entry);
/* Returns the first entry with this kind, number and part, or NULL. */
const WorkEntry *work_find(const WorkRecord *record, WorkEntryKind kind, uint32_t number,
                           uint32_t part);

#endif
