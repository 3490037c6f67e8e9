/* grade_staging.h -- This module replaces the files in a folder of grades, in such a way that the process may be killed
 * at any moment without losing data:
 *
 * 1. All new files are written to a staging folder. A full disk thus changes nothing.
 * 2. Their list of checksums is staged last, and serves as the journal.
 * 3. Each file is installed by a rename. So a file that is still staged has its old checksum, and any other its new
 *    one, even if the teacher has edited it since.
 * 4. The files that describe marks.csv follow, and then the list.
 *
 * After an interruption, the next run completes only step 4, for the files that were installed. It then compares and
 * merges as usual. All names are relative to the folder of grades. */
#ifndef CLI_GRADE_STAGING_H
#define CLI_GRADE_STAGING_H

#include "viz/cli/classroom/result_files.h"
#include "viz/os/file_lock.h"

#define GRADE_STAGING_NAME  ".slotscope-staging"
#define GRADE_BASE_NAME     ".slotscope-table"    /* marks.csv without the teacher's edits */
#define GRADE_WARNINGS_NAME ".slotscope-warnings" /* warnings that are yet to be printed */

typedef struct Staging {
    const char *folder;
    FileLock lock;
    Text path;           /* the path of the staging folder */
    Text staged, target; /* buffers for a file's path in the staging folder and its final path */
} Staging;

/* Creates and locks the folder, and recovers from an interrupted run. Call staging_close even after a failure. */
[[nodiscard]] bool staging_open(Staging *staging, const char *folder, Error *err);
[[nodiscard]] bool staging_add(Staging *staging, const char *name, Slice contents, Error *err);
/* Stages the list of checksums, which is the journal for recovery (step 2). Call it after all files are added. */
[[nodiscard]] bool staging_begin(Staging *staging, const ResultFiles *files, Error *err);
/* Renames a staged file to its final path (step 3). Does nothing if the file is not staged. */
[[nodiscard]] bool staging_install(Staging *staging, const char *name, Error *err);
/* Installs the unedited copy of marks.csv and the warnings, and last the list of checksums (step 4). */
[[nodiscard]] bool staging_finish(Staging *staging, Error *err);
/* Releases the lock, and removes the staging folder unless the next run needs it to recover from a failure. */
void staging_close(Staging *staging);

#endif
