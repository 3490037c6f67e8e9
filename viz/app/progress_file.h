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
ThemeName progress_file_read_theme(const char *path); /* the dark theme if none is stored */
void progress_file_write_theme(const char *path, ThemeName theme);

#endif
