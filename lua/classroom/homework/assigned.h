/* assigned.h -- An Assigned is the teacher's copy of a scenario. Hand-in files are graded against this copy, because a
 * student could have edited both the scenario and the points in the file. */
#ifndef HOMEWORK_ASSIGNED_H
#define HOMEWORK_ASSIGNED_H

#include "lua/classroom/work/score.h"
#include "sim/base/bytes.h"

#define ASSIGNED_NONE UINT32_MAX

typedef struct Assigned {
    Text path;
    ByteWriter source;
    WorkRecord blank; /* an empty record with the scenario's hash and options, to compare with */
    Script *script;   /* already run to the end of a lesson, or until a lab has listed its goals */
    ScriptOptions options;
    RunGoal goal;
    WorkQuestions unassigned; /* those outside the parts of the lesson that the course has */
    WorkQuestions questions;
    uint32_t cpu_seconds; /* the CPU time limit for checking one try or goal */
    /* Appends a text of the scenario without its markup. */
    void (*append_plain)(Text *out, const char *prose);
} Assigned;
typedef ARRAY_OF(Assigned) AssignedList;

/* Copies and runs a scenario to list its questions. The caller sets cpu_seconds, append_plain and blank.title. */
[[nodiscard]] bool assigned_play(Assigned *scenario, const char *path, Slice source,
                                 ScriptOptions options, RunGoal goal, Error *err);
/* Runs the scenario again by the first edition of the rules, as Slotscope 1.4 did. With `uses_default`, it runs on
 * Redis 7.0, like the course of that time. The script borrows the empty *settings. Returns NULL on failure. */
Script *assigned_play_first_edition(const Assigned *scenario, bool uses_default,
                                    WorkRecord *settings);
void assigned_deinit(AssignedList *scenarios);
/* Returns the index of the scenario that a student's work is for, even if its file was renamed; or ASSIGNED_NONE. */
uint32_t assigned_find(const AssignedList *scenarios, const WorkRecord *record);
uint32_t assigned_maximum(const AssignedList *scenarios);

#endif
