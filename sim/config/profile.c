/* profile.c -- see profile.h. */
#include "sim/config/profile.h"

#include "sim/base/assert.h"
#include "sim/base/text/text.h"

#define TITLE_REDIS  "Redis"
#define TITLE_VALKEY "Valkey"

static const ProfileRow rows[PROFILE_COUNT] = {
#define PROFILE(NAME, name, PRODUCT, major, minor, patch, rdb, ...)                                \
    {name, TITLE_##PRODUCT " " #major "." #minor, {PRODUCT_##PRODUCT, major, minor, patch}, rdb},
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

bool release_find(const char *name, Release *release, Error *err)
{
    if (release_parse(name, release)) {
        const ProfileRow *row = profile_row(profile_nearest(*release));
        if (release->patch == RELEASE_ANY_PATCH) release->patch = row->release.patch;
        return release_same_line(*release, row->release) ||
               error_set(err, "there is no profile '%s'; the nearest is %s", name, row->name);
    }
    Text known = {0};
    for (uint32_t i = 0; i < PROFILE_COUNT; i++)
        text_append(&known, "%s%s", i == 0 ? "" : ", ", rows[i].name);
    error_set(err, "there is no profile '%s'; known: %s", name, text_chars(&known));
    text_deinit(&known);
    return false;
}

Release release_nearest(Release release)
{
    Release latest = profile_row(profile_nearest(release))->release;
    return release_same_line(release, latest) ? release : latest;
}

ReleaseText release_label(Release release)
{
    if (release_equal(release, profile_row(profile_nearest(release))->release))
        release.patch = RELEASE_ANY_PATCH;
    return release_name(release);
}

bool release_is_unknown_patch(const char *name, Error *note)
{
    Release release;
    if (!release_find(name, &release, nullptr)) return false;
    Release latest = profile_row(profile_nearest(release))->release;
    if (release.patch <= latest.patch) return false;
    error_set(note, "%s follows the rules of %s, the latest known patch release", name,
              release_title(latest).chars);
    return true;
}

Release release_of_family(Family family)
{
    static const Release releases[FAMILY_COUNT] = {[FAMILY_REDIS_7] = {PRODUCT_REDIS, 7, 0, 15},
                                                   [FAMILY_REDIS_8] = {PRODUCT_REDIS, 8, 6, 2},
                                                   [FAMILY_VALKEY] = {PRODUCT_VALKEY, 9, 1, 0}};
    SIM_ASSERT(family < FAMILY_COUNT);
    return releases[family];
}

Profile profile_of_family(Family family)
{
    static const Profile profiles[FAMILY_COUNT] = {[FAMILY_REDIS_7] = PROFILE_REDIS_7_0,
                                                   [FAMILY_REDIS_8] = PROFILE_REDIS_8_12,
                                                   [FAMILY_VALKEY] = PROFILE_VALKEY_9_2};
    SIM_ASSERT(family < FAMILY_COUNT);
    return profiles[family];
}
