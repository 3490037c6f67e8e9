/* work_folder.h -- This module saves a learner's answers and points for the desktop program. It implements the
 * key-value interface LearnerStore with one file per key, in the folder "work" beside the progress file. */
#ifndef APP_WORK_FOLDER_H
#define APP_WORK_FOLDER_H

#include "viz/app/learner.h"

typedef ARRAY_OF(WorkRecord) WorkRecords;

/* Returns the store, which keeps the pointer `progress_path`. Hand-in files go to the working folder, or to HOME. */
LearnerStore work_folder_store(Text *progress_path);
/* Appends the learner's saved work to `records`, sorted by file name, and unreadable files' names to `damaged`. */
void work_folder_read(const char *progress_path, WorkRecords *records, Text *damaged);

#endif
