/* release_ranges.h -- These macros write a ReleaseRange in a table. Include this header only in .c files. */
#ifndef CONFIG_RELEASE_RANGES_H
#define CONFIG_RELEASE_RANGES_H

#include "sim/config/release.h"

/* clang-format off */
#define ALWAYS              {"0.0", nullptr}
#define NEVER               {nullptr, nullptr}
#define SINCE(first)        {first, nullptr}
#define BEFORE(end)         {"0.0", end}
#define BETWEEN(first, end) {first, end}
/* clang-format on */

#endif
