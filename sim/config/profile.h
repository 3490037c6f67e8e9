/* profile.h -- A profile is a release line of Redis or Valkey that can be simulated, such as redis-7.2. Its name stands
 * for its latest patch release.
 *
 * The protocol of a release follows from the rules (rules.h). Wording, memory and CPU time exist in only three
 * variants, the *families*, and each release uses one of them. */
#ifndef CONFIG_PROFILE_H
#define CONFIG_PROFILE_H

#include "sim/base/error.h"
#include "sim/config/release.h"

#define PROFILE_DEFAULT "redis-7.0" /* of a scenario that names no release */

typedef enum Profile {
#define PROFILE(NAME, ...) PROFILE_##NAME,
#include "sim/config/profiles.def"
#undef PROFILE
    PROFILE_COUNT
} Profile;

typedef enum Family { FAMILY_REDIS_7, FAMILY_REDIS_8, FAMILY_VALKEY, FAMILY_COUNT } Family;

typedef struct ProfileRow {
    const char *name;  /* "redis-7.2" */
    const char *title; /* "Redis 7.2" */
    Release release;   /* its latest patch release */
    uint8_t rdb_version;
} ProfileRow;

const ProfileRow *profile_row(Profile profile);
const char *profile_name(Profile profile);
/* Returns the profile of the release's line. Without one, it returns the product's latest earlier profile, or else its
 * first. */
Profile profile_nearest(Release release);

/* Finds the release for a name such as "redis-7.2" or "redis-7.2.4". Returns false and sets *err if its line has no
 * profile. */
[[nodiscard]] bool release_find(const char *name, Release *release, Error *err);
/* Returns the release itself if its line has a profile, and otherwise that of the nearest profile. */
Release release_nearest(Release release);
/* Returns the shortest name of a release, which is that of its profile if it is the latest patch. */
ReleaseText release_label(Release release);
/* Returns whether `name` is of a patch release that is later than any known, and if so says that in *note. */
[[nodiscard]] bool release_is_unknown_patch(const char *name, Error *note);
/* Returns the release on whose real server the family was measured. */
Release release_of_family(Family family);
/* Returns the latest release of the family. */
Profile profile_of_family(Family family);

#endif
