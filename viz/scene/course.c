/* course.c -- see course.h. */
#include "viz/scene/course.h"

#include "sim/base/array.h"
#include "sim/base/text.h"

#include <stdlib.h>
#include <string.h>

/* The Makefile lists the files in scenarios/lessons. */
static const char *const files[] = {
#include "lessons.inc"
};

uint32_t course_number(const char *path)
{
    const char *name = text_file_name(path);
    for (size_t i = 0; i < ARRAY_LENGTH(files); i++) {
        if (strcmp(files[i], name) != 0) continue;
        unsigned long number = strtoul(name, NULL, 10);
        return number <= (unsigned long)COURSE_LESSONS ? (uint32_t)number : 0;
    }
    return 0;
}

const char *course_part_name(uint32_t part)
{
    static const char *const names[] = {
#include "viz/scene/course_parts.def"
    };
    _Static_assert(ARRAY_LENGTH(names) == COURSE_PARTS, "each part has a name");
    SIM_ASSERT(part < COURSE_PARTS);
    return names[part];
}
