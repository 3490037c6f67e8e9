/* release.c -- see release.h. */
#include "sim/config/release.h"

#include "sim/base/array.h"
#include "sim/base/text/scan.h"
#include <stdio.h>
#include <string.h>

#define DIGITS_MAX 4

static const char *const product_names[PRODUCT_COUNT] = {"redis-", "valkey-"};

static bool take_number(const char **at, uint32_t *number)
{
    uint32_t size = 0;
    uint64_t value;
    bool ok = scan_number(slice_of(*at), &size, UINT32_MAX, &value) && size <= DIGITS_MAX;
    *at += size;
    *number = (uint32_t)value;
    return ok;
}

/* Reads "8.0" or "8.0.14", and moves *at behind it. */
static bool take_numbers(const char **at, Release *release)
{
    release->patch = RELEASE_ANY_PATCH;
    if (!take_number(at, &release->major) || **at != '.') return false;
    ++*at;
    if (!take_number(at, &release->minor)) return false;
    if (**at != '.') return true;
    ++*at;
    return take_number(at, &release->patch);
}

static bool has_change(Release release, const char *at)
{
    for (Release first = release; at && take_numbers(&at, &first); at++) {
        if (release_same_line(release, first))
            return first.patch == RELEASE_ANY_PATCH || release.patch >= first.patch;
        if (*at == '\0')
            return release.major != first.major ? release.major > first.major
                                                : release.minor > first.minor;
    }
    return false;
}

bool release_is_in(Release release, const ReleaseRange ranges[PRODUCT_COUNT])
{
    const ReleaseRange *range = &ranges[release.product];
    return has_change(release, range->since) && !has_change(release, range->until);
}

bool release_same_line(Release a, Release b)
{
    return a.product == b.product && a.major == b.major && a.minor == b.minor;
}

bool release_equal(Release a, Release b)
{
    return release_same_line(a, b) && a.patch == b.patch;
}

bool release_parse(const char *name, Release *release)
{
    for (Product product = 0; product < PRODUCT_COUNT; product++) {
        size_t size = strlen(product_names[product]);
        if (strncmp(name, product_names[product], size) != 0) continue;
        const char *at = name + size;
        release->product = product;
        return take_numbers(&at, release) && *at == '\0';
    }
    return false;
}

static ReleaseText text_of(const char *product, const char *separator, Release release)
{
    ReleaseText text;
    snprintf(text.chars, sizeof(text.chars),
             release.patch == RELEASE_ANY_PATCH ? "%s%s%u.%u" : "%s%s%u.%u.%u", product, separator,
             release.major, release.minor, release.patch);
    return text;
}

ReleaseText release_name(Release release)
{
    return text_of(product_names[release.product], "", release);
}

ReleaseText release_title(Release release)
{
    return text_of(product_title(release.product), " ", release);
}

ReleaseText release_number(Release release)
{
    return text_of("", "", release);
}

const char *product_title(Product product)
{
    return product == PRODUCT_VALKEY ? "Valkey" : "Redis";
}

void release_list_add(ReleaseList *list, Release release)
{
    for (uint32_t i = 0; i < list->count; i++)
        if (release_equal(list->items[i], release)) return;
    if (list->count == ARRAY_LENGTH(list->items)) list->has_more = true;
    else list->items[list->count++] = release;
}

void release_list_text(const ReleaseList *list, Text *out)
{
    for (uint32_t i = 0; i < list->count; i++) {
        bool is_last = i + 1 == list->count && !list->has_more;
        text_append(out, "%s%s",
                    i == 0    ? ""
                    : is_last ? " and "
                              : ", ",
                    release_title(list->items[i]).chars);
    }
    if (list->has_more) text_append(out, " and others");
}
