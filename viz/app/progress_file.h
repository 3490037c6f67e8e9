/* progress_file.h -- This module keeps the user's progress in the course in a file, so that the next session can
 * continue there (docs/reference/keys.md). The file is a convenience: if it is missing, damaged or unwritable, nothing
 * is reported. */
#ifndef APP_PROGRESS_FILE_H
#define APP_PROGRESS_FILE_H

#include "viz/screens/start/screen.h"

/* Appends the path of the progress file, given the values of XDG_STATE_HOME and HOME, which may be NULL. Appends
 * nothing if neither is an absolute path; with an empty path, the other functions read and write nothing. */
void progress_file_path(const char *state_home, const char *home, Text *path);
CourseProgress progress_file_read(const char *path);
/* Replaces the file atomically. Lessons that another window has finished are added to *progress. */
void progress_file_write(const char *path, CourseProgress *progress);

/* Returns the path of the file `name` in the folder of the progress file. The caller frees the result. */
Text progress_file_sibling(const char *path, const char *name);
/* Replaces a file with `text`, and creates missing folders. An existing file that cannot be read is left alone. */
bool progress_file_replace(const char *path, const char *text);
/* A choice of the user, such as the theme, is one digit in the file `name` beside the progress; 0 if there is none. */
#define CHOICE_THEME          "theme"
#define CHOICE_HIDES_MESSAGES "hide-messages"
uint32_t progress_file_read_choice(const char *path, const char *name, uint32_t most);
void progress_file_write_choice(const char *path, const char *name, uint32_t choice);

#endif
