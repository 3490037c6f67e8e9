/* release.h -- A Release is one patch release of Redis or Valkey, such as Valkey 8.0.14. */
#ifndef CONFIG_RELEASE_H
#define CONFIG_RELEASE_H

#include "sim/base/text/text.h"

#include <stdint.h>

#define RELEASE_TEXT_SIZE 32
#define RELEASE_ANY_PATCH UINT32_MAX

typedef enum Product { PRODUCT_REDIS, PRODUCT_VALKEY, PRODUCT_COUNT } Product;

typedef struct Release {
    Product product;
    uint32_t major, minor, patch;
} Release;

typedef struct ReleaseText {
    char chars[RELEASE_TEXT_SIZE];
} ReleaseText;

/* The releases of one product that have some property: those that have the change `since`, but not the change `until`.
 *
 * A change is given as its first releases, such as "8.0.5 8.1.2 9.0". The last of them passes it on to all later
 * releases. The others are backports, which count only for the later patches of their own line. NULL means never. */
typedef struct ReleaseRange {
    const char *since, *until;
} ReleaseRange;

/* Returns whether the release is in the range of its product. */
bool release_is_in(Release release, const ReleaseRange ranges[PRODUCT_COUNT]);
bool release_same_line(Release a, Release b);
bool release_equal(Release a, Release b);

/* Parses "redis-7.2.4", or "redis-7.2", whose patch is RELEASE_ANY_PATCH. */
bool release_parse(const char *name, Release *release);
ReleaseText release_name(Release release);   /* "valkey-8.0.14" */
ReleaseText release_title(Release release);  /* "Valkey 8.0.14" */
ReleaseText release_number(Release release); /* "8.0.14" */
const char *product_title(Product product);  /* "Redis" or "Valkey" */

/* Lists releases in the order in which they are first added. */
typedef struct ReleaseList {
    Release items[4];
    uint32_t count;
    bool has_more;
} ReleaseList;

void release_list_add(ReleaseList *list, Release release);
/* Appends "Redis 7.0.15 and Redis 8.12.2". */
void release_list_text(const ReleaseList *list, Text *out);

#endif
