/* profile.c -- see profile.h. */
#include "sim/config/profile.h"

#include "sim/base/assert.h"
#include "sim/base/text/text.h"

#include <string.h>

#define TITLE_REDIS  "Redis"
#define TITLE_VALKEY "Valkey"
#define NO_PATCH     UINT32_MAX

static const ProfileRow rows[PROFILE_COUNT] = {
#define PROFILE(NAME, name, PRODUCT, major, minor, patch, rdb, CHECKED)                            \
    {name,                                                                                         \
     TITLE_##PRODUCT " " #major "." #minor,                                                        \
     #major "." #minor "." #patch,                                                                 \
     {PRODUCT_##PRODUCT, major, minor, patch},                                                     \
     rdb,                                                                                          \
     CHECKED_##CHECKED},
#include "sim/config/profiles.def"
#undef PROFILE
};

const ProfileRow *profile_row(Profile profile)
{
    SIM_ASSERT(profile < PROFILE_COUNT);
    return &rows[profile];
}

const char *profile_name(Profile profile)
{
    return profile_row(profile)->name;
}

const char *product_title(Product product)
{
    return product == PRODUCT_VALKEY ? TITLE_VALKEY : TITLE_REDIS;
}

Profile profile_of_family(Family family)
{
    static const Profile profiles[FAMILY_COUNT] = {[FAMILY_REDIS_7] = PROFILE_REDIS_7_0,
                                                   [FAMILY_REDIS_8] = PROFILE_REDIS_8_6,
                                                   [FAMILY_VALKEY] = PROFILE_VALKEY_9_1};
    SIM_ASSERT(family < FAMILY_COUNT);
    return profiles[family];
}

Profile profile_nearest(Release release)
{
    Profile found = PROFILE_COUNT;
    for (Profile profile = 0; profile < PROFILE_COUNT; profile++) {
        const Release *own = &rows[profile].release;
        bool is_later = own->major > release.major ||
                        (own->major == release.major && own->minor > release.minor);
        if (own->product == release.product && (found == PROFILE_COUNT || !is_later))
            found = profile;
    }
    return found;
}

/* Reads up to four digits that follow the character `separator`, and moves *at behind them. */
static bool take_number(const char **at, char separator, uint32_t *number)
{
    size_t size = **at == separator ? strspn(*at + 1, "0123456789") : 0;
    if (size == 0 || size > 4) return false;
    *number = 0;
    for (size_t i = 1; i <= size; i++) *number = *number * 10 + (uint32_t)((*at)[i] - '0');
    *at += size + 1;
    return true;
}

static bool read_release(const char *name, Release *release)
{
    bool is_valkey = strncmp(name, "valkey", 6) == 0;
    if (!is_valkey && strncmp(name, "redis", 5) != 0) return false;
    const char *at = name + (is_valkey ? 6 : 5);
    *release = (Release){.product = is_valkey ? PRODUCT_VALKEY : PRODUCT_REDIS, .patch = NO_PATCH};
    return take_number(&at, '-', &release->major) && take_number(&at, '.', &release->minor) &&
           (*at == '\0' || (take_number(&at, '.', &release->patch) && *at == '\0'));
}

bool profile_find(const char *name, Profile *profile, Error *err)
{
    Release release;
    if (read_release(name, &release)) {
        *profile = profile_nearest(release);
        const Release *own = &rows[*profile].release;
        if (own->major == release.major && own->minor == release.minor) return true;
        return error_set(err, "there is no profile '%s'; the nearest is %s", name,
                         rows[*profile].name);
    }
    Text known = {0};
    for (uint32_t i = 0; i < PROFILE_COUNT; i++)
        text_append(&known, "%s%s", i == 0 ? "" : ", ", rows[i].name);
    error_set(err, "there is no profile '%s'; known: %s", name, text_chars(&known));
    text_deinit(&known);
    return false;
}

bool profile_is_other_patch(const char *name, Error *note)
{
    Release release;
    if (!read_release(name, &release) || release.patch == NO_PATCH) return false;
    const ProfileRow *row = &rows[profile_nearest(release)];
    if (row->release.patch == release.patch) return false;
    error_set(note, "%s is simulated as %s %s%s", name, product_title(release.product), row->number,
              row->checked == CHECKED_FROM_SOURCE ? ", which was never compared with a real server"
                                                  : "");
    return true;
}
