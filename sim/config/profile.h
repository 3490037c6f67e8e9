/* profile.h -- A profile is a minor release of Redis or Valkey, such as redis-7.2. It simulates one patch release.
 *
 * Its protocol follows from the rules (rules.h). Commands, directives, wording, memory and CPU time exist in only three
 * variants, the *families*, and each profile uses one of them. */
#ifndef CONFIG_PROFILE_H
#define CONFIG_PROFILE_H

#include "sim/base/error.h"

#include <stdint.h>

#define PROFILE_NAME_SIZE 32
#define PROFILE_DEFAULT   "redis-7.0"

typedef enum Profile {
#define PROFILE(NAME, ...) PROFILE_##NAME,
#include "sim/config/profiles.def"
#undef PROFILE
    PROFILE_COUNT
} Profile;

typedef enum Family { FAMILY_REDIS_7, FAMILY_REDIS_8, FAMILY_VALKEY, FAMILY_COUNT } Family;
typedef enum Product { PRODUCT_REDIS, PRODUCT_VALKEY, PRODUCT_COUNT } Product;

typedef struct Release {
    Product product;
    uint32_t major, minor, patch;
} Release;

typedef enum ProfileCheck {
    CHECKED_FULLY,        /* replies, histories and timing were compared with the real server */
    CHECKED_BY_HISTORIES, /* histories and known defects were compared */
    CHECKED_FROM_SOURCE   /* the real server was never run */
} ProfileCheck;

typedef struct ProfileRow {
    const char *name;   /* "redis-7.2" */
    const char *title;  /* "Redis 7.2" */
    const char *number; /* "7.2.11" */
    Release release;
    uint8_t rdb_version;
    ProfileCheck checked;
} ProfileRow;

const ProfileRow *profile_row(Profile profile);
const char *profile_name(Profile profile);
const char *product_title(Product product); /* "Redis" or "Valkey" */
/* Returns the profile on whose real server the family was measured. */
Profile profile_of_family(Family family);

/* Returns the profile of the same minor release. Without one, it returns the product's latest earlier profile, or else
 * its first. */
Profile profile_nearest(Release release);
/* Finds the profile for a name such as "redis-7.2" or "redis-7.2.4". Returns false and sets *err if there is none. */
bool profile_find(const char *name, Profile *profile, Error *err);
/* Returns whether `name` is of another patch release than the one that is simulated, and if so says that in *note. */
bool profile_is_other_patch(const char *name, Error *note);

#endif
