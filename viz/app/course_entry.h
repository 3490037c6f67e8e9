/* course_entry.h -- This function prepares an App to play one entry of a course file, for the window and for slides. */
#ifndef APP_COURSE_ENTRY_H
#define APP_COURSE_ENTRY_H

#include "viz/app/app.h"
#include "viz/os/course_file.h"

/* Call it after the entry's scenario has been opened, and before a screen is shown. `course` must outlive the App. */
[[nodiscard]] bool course_entry_select(App *app, const CourseFile *course, uint32_t index,
                                       Error *err);

#endif
