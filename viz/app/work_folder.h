/* work_folder.h -- This module is the LearnerStore of the desktop program. It keeps the learner's work in one file for
 * each key, in the folder "work" beside the progress file. */
#ifndef APP_WORK_FOLDER_H
#define APP_WORK_FOLDER_H

#include "viz/app/learner.h"

typedef ARRAY_OF(WorkRecord) WorkRecords;

/* The store borrows the path. It delivers files to the working folder, or else to the home folder. */
LearnerStore work_folder_store(Text *progress_path);
/* Appends the records that can be handed in, sorted by name, to `records`, and unreadable file names to `damaged`. */
void work_folder_read(const char *progress_path, WorkRecords *records, Text *damaged);

#endif
