/* roster.h -- A Roster is the table of a class that a learning platform exports, and imports again with grades:
 * Moodle's grading worksheet, or the gradebook of Canvas (docs/reference/grading.md#tables-of-moodle-and-canvas). */
#ifndef GRADING_ROSTER_H
#define GRADING_ROSTER_H

#include "lua/classroom/grading/csv.h"
#include "sim/base/slice.h"

typedef struct RosterStudent {
    Text name;
    const char *account; /* the ID that the platform also puts into the paths of its download */
    uint32_t row;
} RosterStudent;

typedef struct Roster {
    CsvTable table;
    ARRAY_OF(RosterStudent) students;
    bool is_canvas;
    uint32_t section, grade; /* columns: Canvas's last one about the student, and the one to fill */
    uint64_t maximum;        /* of the platform's assignment, in hundredths of a point */
} Roster;

/* Reads a table. `column` selects an assignment of Canvas, and may be nullptr. Call roster_deinit even on failure. */
[[nodiscard]] bool roster_read(Roster *roster, Slice text, const char *column, Error *err);
void roster_deinit(Roster *roster);
/* Returns nullptr if nobody has this account, or if `roster` is nullptr. */
const RosterStudent *roster_find(const Roster *roster, const char *account);
/* Appends the table to upload, with the points of `marks` scaled to the platform's maximum. `marks` is marks.csv with
 * the teacher's edits. Appends a line to *warnings for each student who gets no grade from it. */
void roster_fill(const Roster *roster, Slice marks, Text *out, Text *warnings);

#endif
