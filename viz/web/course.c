/* course.c -- the entry point for a page of a teacher's own course. */
#include "viz/course/course.h"
#include "viz/web/web.h"

/* Before page_open. */
EXPORT void page_hide_numbers(void)
{
    course_hide_numbers();
}
