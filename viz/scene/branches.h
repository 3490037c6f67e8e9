/* branches.h -- This module finds the two periods of a run ("branches") that a lesson shows side by side.
 *
 * A FIGURE record of the kind "branches" either ends one branch or shows two. It repeats the options of the
 * current figure. */
#ifndef SCENE_BRANCHES_H
#define SCENE_BRANCHES_H

#include "sim/trace/moment.h"
#include "viz/scene/record_lists.h"

typedef struct LessonBranch {
    FigureKind kind;
    TraceText rows, title;
    Moment begin, end;
    bool is_live; /* the branch is still in progress, and advances with the current beat */
} LessonBranch;

/* Returns true if this FIGURE record selects no figure, but only marks the end of a period that the lesson compares. */
bool branches_is_end(const TraceRecord *figure);
/* Reads the two branches that the FIGURE record `figure` shows. Returns false if it shows none, or if `figure` is 0. */
bool branches_read(const RecordLists *lists, uint64_t figure, LessonBranch pair[2]);

#endif
