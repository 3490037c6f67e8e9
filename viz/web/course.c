/* course.c -- the entry point for a page of a teacher's own course. */
#include "viz/course/course.h"
#include "viz/web/web.h"

/* Hides the numbers of the built-in lessons. Call it before page_open. */
EXPORT void page_hide_numbers(void)
{
    course_hide_numbers();
}
