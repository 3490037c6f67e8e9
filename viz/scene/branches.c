/* branches.c -- finds the two periods of a run that a lesson compares; see branches.h. */
#include "viz/scene/branches.h"

#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"

static bool begins_with(const TraceRecord *figure, const char *name, PictureRow *row)
{
    return figure->u.FIGURE.kind == FIGURE_BRANCHES && picture_row(figure->u.FIGURE.rows, 0, row) &&
           row->count >= 2 && trace_text_equal(row->cells[0], trace_text(name));
}

bool branches_is_end(const TraceRecord *figure)
{
    PictureRow row;
    return begins_with(figure, "branch", &row);
}

/* Finds one of the periods of a run ("branches") that a lesson compares side by side. `number` counts, from 1, the
 * periods that end before the record `figure`; 0 selects the period that has not ended yet. */
static bool find_branch(const RecordLists *lists, uint64_t figure, uint64_t number,
                        LessonBranch *branch)
{
    Records records = records_between(lists, TRACE_FIGURE, 0, figure);
    TraceRecord record;
    PictureRow row;
    *branch = (LessonBranch){.is_live = number == 0};
    for (uint64_t count = 0; records_take_first(&records, &record);) {

        branch->rows = record.u.FIGURE.rows;
        branch->end = (Moment){record.seq, record.time};
        if (begins_with(&record, "branch", &row)) {
            branch->title = row.cells[1];
            if (++count == number) return true;
        } else if (begins_with(&record, "branches", &row)) {
            branch->title = row.cells[row.count - 1];
        } else {
            branch->kind = record.u.FIGURE.kind;
            branch->begin = branch->end;
        }
    }
    return branch->is_live;
}

bool branches_read(const RecordLists *lists, uint64_t figure, LessonBranch pair[2])
{
    TraceRecord record;
    PictureRow row;
    if (figure == 0) return false;
    trace_get(lists->trace, figure, &record);
    return begins_with(&record, "branches", &row) && row.count >= 3 &&
           find_branch(lists, figure, picture_number(&row, 1, UINT32_MAX), &pair[0]) &&
           find_branch(lists, figure, picture_number(&row, 2, UINT32_MAX), &pair[1]);
}
