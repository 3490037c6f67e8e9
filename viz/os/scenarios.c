/* scenarios.c -- see scenarios.h. */
#include "viz/os/scenarios.h"

#include "sim/base/text/quote.h"
#include "viz/course/course.h"
#include "viz/os/files.h"
#include "viz/os/program.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define DEPTH_MAX 4 /* folders within folders */

/* --- where they are --- */

typedef enum Place {
    PLACE_HERE,      /* scenarios */
    PLACE_INSTALLED, /* PREFIX/bin/slotscope: PREFIX/share/slotscope/scenarios */
    PLACE_BUILT,     /* build/slotscope: build/../scenarios */
    PLACE_COUNT,
} Place;

static bool place_folder(Place place, Text *folder)
{
    text_clear(folder);
    if (place != PLACE_HERE && !program_folder(folder)) return false;
    switch (place) {
    case PLACE_HERE: text_append(folder, "scenarios"); break;
    case PLACE_INSTALLED: {
        char *slash = strrchr(folder->chars, '/');
        if (!slash) return false;
        *slash = '\0';
        folder->size = (uint32_t)(slash - folder->chars);
        text_append(folder, "/share/slotscope/scenarios");
        break;
    }
    case PLACE_BUILT: text_append(folder, "/../scenarios"); break;
    case PLACE_COUNT: SIM_ASSERT(false);
    }
    return true;
}

static bool ends_with(const char *chars, const char *end)
{
    size_t size = strlen(chars), end_size = strlen(end);
    return size > end_size && strcmp(chars + size - end_size, end) == 0;
}

/* Adds the scenarios of the folder and of those in it; false when it cannot be read. */
static bool add_folder(Scenarios *scenarios, const char *folder, int depth)
{
    DIR *directory = opendir(folder);
    if (!directory) return false;
    for (struct dirent *each = readdir(directory); each; each = readdir(directory)) {
        struct stat about;
        Scenario scenario = {.path = {0}};
        text_append(&scenario.path, "%s/%s", folder, each->d_name);
        const char *path = text_chars(&scenario.path);
        bool seen = each->d_name[0] != '.' && stat(path, &about) == 0;
        if (seen && S_ISDIR(about.st_mode) && depth < DEPTH_MAX)
            add_folder(scenarios, path, depth + 1);
        if (seen && S_ISREG(about.st_mode) && ends_with(each->d_name, ".lua"))
            array_push(NULL, scenarios, scenario);
        else text_deinit(&scenario.path);
    }
    closedir(directory);
    return true;
}

static int compare(const void *a, const void *b)
{
    return strcmp(text_chars(&((const Scenario *)a)->path),
                  text_chars(&((const Scenario *)b)->path));
}

/* The files of one place, without their titles, in the order of their paths. */
static bool read_place(Scenarios *scenarios, Place place)
{
    Text folder = {0};
    bool found = place_folder(place, &folder) && add_folder(scenarios, text_chars(&folder), 0);
    if (scenarios->count > 1) qsort(scenarios->items, scenarios->count, sizeof(Scenario), compare);
    for (uint32_t i = 0; i < scenarios->count; i++) {
        const char *below = text_chars(&scenarios->items[i].path) + folder.size + 1;
        const char *slash = strrchr(below, '/');
        if (slash) text_append_bytes(&scenarios->items[i].group, below, (uint32_t)(slash - below));
    }
    text_deinit(&folder);
    return found;
}

void scenarios_deinit(Scenarios *scenarios)
{
    for (uint32_t i = 0; i < scenarios->count; i++) {
        text_deinit(&scenarios->items[i].path);
        text_deinit(&scenarios->items[i].title);
        text_deinit(&scenarios->items[i].group);
        text_deinit(&scenarios->items[i].name);
    }
    array_deinit(NULL, scenarios);
}

/* --- titles --- */

/* What stands between the first quotes behind `title`, else the first comment line. */
static void read_title(const char *source, Text *title)
{
    for (const char *line = source; line; line = strchr(line, '\n')) {
        if (*line == '\n') line++;
        if (strncmp(line, "title", 5) != 0) continue;
        size_t size = strcspn(line, "\n");
        const char *open = memchr(line, '"', size);
        const char *close = open ? memchr(open + 1, '"', size - (size_t)(open + 1 - line)) : NULL;
        if (close) text_append_bytes(title, open + 1, (uint32_t)(close - open - 1));
        if (close) return;
    }
    if (strncmp(source, "--", 2) != 0) return;
    source += strspn(source, "- ");
    text_append_bytes(title, source, (uint32_t)strcspn(source, "\n"));
}

static void read_titles(Scenarios *scenarios)
{
    for (uint32_t i = 0; i < scenarios->count; i++) {
        Scenario *scenario = &scenarios->items[i];
        ByteWriter bytes = {0};
        Error err = {{0}};
        if (file_read(text_chars(&scenario->path), SCRIPT_SIZE_MAX, &bytes, &err)) {
            read_title((const char *)bytes.bytes, &scenario->title);
        } else {
            text_append(&scenario->title, "(%s)", err.text);
        }
        bytes_deinit(&bytes);
    }
}

/* --- what a user calls them --- */

/* "Anatomy of a failover" and "anatomy-of-a-failover" are one name: letters and digits count, in
 * lower case; what stands between them is one dash. */
static void append_plain(Text *plain, const char *name, size_t size)
{
    bool gap = false;
    for (size_t i = 0; i < size; i++) {
        char c = name[i];
        if (c >= 'A' && c <= 'Z') c = (char)(c - 'A' + 'a');
        bool counts = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (unsigned char)c >= 128;
        if (counts && gap && plain->size > 0) text_append(plain, "-");
        if (counts) text_append_bytes(plain, &c, 1);
        gap = !counts;
    }
}

/* The name of the file, without folders and ".lua". */
static void append_stem(Text *stem, const char *path)
{
    const char *base = text_file_name(path);
    append_plain(stem, base, strlen(base) - (ends_with(base, ".lua") ? 4 : 0));
}

/* "09-anatomy" -> "anatomy", and *number is 9; without a number the name stays. */
static const char *behind_number(const char *stem, uint64_t *number)
{
    size_t digits = strspn(stem, "0123456789");
    *number = UINT64_MAX;
    if (digits == 0 || digits > 9 || stem[digits] != '-') return stem;
    *number = strtoull(stem, NULL, 10);
    return stem + digits + 1;
}

typedef struct Wanted {
    const char *name; /* as the user wrote it */
    Text plain;
    bool is_number;
    uint64_t number;
    Place first; /* where the search begins */
} Wanted;

/* "scenarios/lessons/09-x.lua" is the same file wherever the folder scenarios lies. */
static bool is_path_of(const char *name, const char *path)
{
    return strncmp(name, "scenarios/", 10) == 0 && ends_with(path, name) &&
           path[strlen(path) - strlen(name) - 1] == '/';
}

typedef enum StemPart { STEM_WHOLE, STEM_WITHOUT_NUMBER } StemPart;

static bool is_file_of(const Wanted *wanted, const char *path, StemPart part)
{
    Text stem = {0};
    uint64_t number;
    append_stem(&stem, path);
    const char *rest = behind_number(text_chars(&stem), &number);
    const char *plain = text_chars(&wanted->plain);
    bool same = wanted->is_number
                    ? number == wanted->number
                    : strcmp(plain, part == STEM_WHOLE ? text_chars(&stem) : rest) == 0;
    text_deinit(&stem);
    return same;
}

/* The titles of version 1.0 still find their files. */
static bool is_former_title(const char *plain, const char *path)
{
    static const char *const rows[][2] = {
        {"failover", "09-anatomy-of-a-failover.lua"},
        {"epochs-and-forced-takeovers", "12-healing-epochs-factions.lua"},
        {"multi-key-commands-and-hash-tags", "20-hash-tags-and-limits.lua"},
        {"one-key-too-big-to-move", "big-key.lua"},
        {"all-writes-wait-ten-seconds", "ten-seconds.lua"},
        {"the-closed-port", "closed-bus-port.lua"},
        {"the-forgotten-node-returns", "forgotten-node.lua"},
        {"one-node-is-full", "full-memory.lua"},
        {"all-pods-have-new-addresses", "new-addresses.lua"},
        {"two-primaries-in-one-zone", "two-in-one-zone.lua"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (strcmp(plain, rows[i][0]) == 0) return strcmp(text_file_name(path), rows[i][1]) == 0;
    }
    return false;
}

static bool is_title_of(const Wanted *wanted, const Scenario *scenario)
{
    Text title = {0};
    append_plain(&title, text_chars(&scenario->title), scenario->title.size);
    bool same = title.size > 0 && strcmp(text_chars(&title), text_chars(&wanted->plain)) == 0;
    text_deinit(&title);
    return same || is_former_title(text_chars(&wanted->plain), scenario->path.chars);
}

/* The scenario that is meant, or NULL; *second is another one with the same number. */
static const Scenario *find_in(Scenarios *scenarios, const Wanted *wanted, const Scenario **second)
{
    const Scenario *first = NULL;
    *second = NULL;
    bool is_whole = false; /* a whole stem comes before a stem without its number */
    for (uint32_t i = 0; i < scenarios->count && !is_whole; i++)
        is_whole = is_file_of(wanted, text_chars(&scenarios->items[i].path), STEM_WHOLE);
    for (uint32_t i = 0; i < scenarios->count; i++) {
        const Scenario *each = &scenarios->items[i];
        const char *path = text_chars(&each->path);
        bool same = strchr(wanted->name, '/')
                        ? is_path_of(wanted->name, path)
                        : is_file_of(wanted, path, is_whole ? STEM_WHOLE : STEM_WITHOUT_NUMBER);
        if (same && first && !*second) *second = each;
        if (same && !first) first = each;
    }
    if (first || wanted->is_number || strchr(wanted->name, '/')) return first;
    read_titles(scenarios);
    for (uint32_t i = 0; i < scenarios->count && !first; i++) {
        if (is_title_of(wanted, &scenarios->items[i])) first = &scenarios->items[i];
    }
    return first;
}

/* A typing error in the name of a scenario, with or without its number. */
static bool refuse_slip(const Wanted *wanted, const Scenarios *scenarios, Error *err)
{
    Text best = {0}, best_stem = {0}; /* the nearest name so far, and its scenario */
    for (uint32_t i = 0; i < scenarios->count; i++) {
        Text stem = {0};
        uint64_t number;
        append_stem(&stem, text_chars(&scenarios->items[i].path));
        const char *names[] = {text_chars(&best), text_chars(&stem),
                               behind_number(text_chars(&stem), &number)};
        uint32_t first = best.size > 0 ? 0 : 1;
        const char *nearest = text_nearest(text_chars(&wanted->plain), names + first, 3 - first);
        if (nearest && nearest != names[0]) {
            text_clear(&best);
            text_append(&best, "%s", nearest);
            text_clear(&best_stem);
            text_append(&best_stem, "%s", names[1]);
        }
        text_deinit(&stem);
    }
    bool slip = best.size > 0;
    if (slip)
        error_set(err, "%s cannot be read: No such file or directory; did you mean %s?",
                  wanted->name, text_chars(&best_stem));
    text_deinit(&best);
    text_deinit(&best_stem);
    return slip;
}

/* Puts the path of the scenario that is meant into `path`; it stays empty when this place has none.
 * False and *err when it has two. */
static bool find_at(Place place, const Wanted *wanted, Text *path, Error *err)
{
    Scenarios scenarios = {0};
    const Scenario *second = NULL;
    read_place(&scenarios, place);
    const Scenario *first = find_in(&scenarios, wanted, &second);
    if (second)
        error_set(err, "%s is ambiguous; specify %s or %s", wanted->name, text_chars(&first->path),
                  text_chars(&second->path));
    else if (first) text_append(path, "%s", text_chars(&first->path));
    scenarios_deinit(&scenarios);
    return second == NULL;
}

/* No place has the scenario: is there one with nearly this name? */
static bool is_nowhere(const Wanted *wanted, Error *err)
{
    bool slip = false;
    if (wanted->is_number)
        return error_set(err, "there is no lesson %s; `slotscope list` shows the lessons",
                         wanted->name);
    if (strchr(wanted->name, '/')) return true;
    for (Place place = wanted->first; place < PLACE_COUNT && !slip; place++) {
        Scenarios scenarios = {0};
        read_place(&scenarios, place);
        slip = refuse_slip(wanted, &scenarios, err);
        scenarios_deinit(&scenarios);
    }
    return !slip;
}

/* `path` stays empty if no scenario has this or a similar name. */
static bool find(Wanted *wanted, Text *path, Error *err)
{
    bool ok = true;
    SIM_ASSERT(path->size == 0);
    append_stem(&wanted->plain, wanted->name);
    for (Place place = wanted->first; ok && place < PLACE_COUNT && path->size == 0; place++)
        ok = find_at(place, wanted, path, err);
    ok = ok && (path->size > 0 || is_nowhere(wanted, err));
    text_deinit(&wanted->plain);
    return ok;
}

static Wanted wanted_of(const char *name, Place first)
{
    Wanted wanted = {.name = name, .first = first};
    size_t digits = strspn(name, "0123456789");
    wanted.is_number = digits > 0 && digits <= 9 && name[digits] == '\0';
    if (wanted.is_number) wanted.number = strtoull(name, NULL, 10);
    return wanted;
}

bool scenario_find(const char *name, Text *path, Error *err)
{
    struct stat about;
    SIM_ASSERT(path->size == 0);
    Wanted wanted = wanted_of(name, PLACE_HERE);
    bool exists = stat(name, &about) == 0 && !(wanted.is_number && S_ISDIR(about.st_mode));
    bool is_literal = exists || strcmp(name, "-") == 0 || *name == '\0';
    if (!is_literal && !find(&wanted, path, err)) return false;
    if (path->size == 0) text_append(path, "%s", name);
    return true;
}

bool scenario_find_shipped(const char *name, Text *path, Error *err)
{
    Wanted wanted = wanted_of(name, PLACE_INSTALLED);
    return find(&wanted, path, err) &&
           (path->size > 0 ||
            error_set(err, "there is no lesson \"%s\"; `slotscope list` shows the lessons", name));
}

ScenarioOrigin scenario_origin(const char *path)
{
    Text shipped = {0};
    ByteWriter a = {0}, b = {0};
    struct stat first, second;
    bool is_equal = scenario_find_shipped(text_file_name(path), &shipped, NULL) &&
                    strcmp(text_file_name(shipped.chars), text_file_name(path)) == 0 &&
                    stat(path, &first) == 0 && stat(shipped.chars, &second) == 0 &&
                    first.st_size == second.st_size && file_load(path, SCRIPT_SIZE_MAX, &a, NULL) &&
                    file_load(shipped.chars, SCRIPT_SIZE_MAX, &b, NULL) && a.size == b.size &&
                    memcmp(a.bytes, b.bytes, a.size) == 0;
    bytes_deinit(&a);
    bytes_deinit(&b);
    text_deinit(&shipped);
    if (!is_equal) return SCENARIO_OWN;
    return first.st_dev == second.st_dev && first.st_ino == second.st_ino ? SCENARIO_SHIPPED
                                                                          : SCENARIO_UNCHANGED_COPY;
}

/* --- all of them --- */

static bool leads_to(const char *name, const Scenario *scenario)
{
    Text path = {0};
    bool leads =
        scenario_find(name, &path, NULL) && strcmp(text_chars(&path), scenario->path.chars) == 0;
    text_deinit(&path);
    return leads;
}

/* The shortest name that leads to this file: its number, its stem, or else its path. */
static void choose_name(Scenario *scenario)
{
    Text stem = {0};
    char digits[24];
    uint64_t number;
    append_stem(&stem, scenario->path.chars);
    behind_number(text_chars(&stem), &number);
    snprintf(digits, sizeof(digits), "%" PRIu64, number);
    const char *name = number != UINT64_MAX && leads_to(digits, scenario) ? digits
                       : leads_to(text_chars(&stem), scenario)            ? text_chars(&stem)
                                                                          : scenario->path.chars;
    quote_shell_path(&scenario->name, name);
    text_deinit(&stem);
}

uint32_t scenario_position(const Scenario *scenario)
{
    const Course *course = course_get();
    uint32_t position = course_position(course_number(scenario->path.chars));
    if (position == course->count) return position;
    const char *group = course->lessons[position].is_lab ? "labs" : "lessons";
    return strcmp(text_chars(&scenario->group), group) == 0 ? position : course->count;
}

/* By position in the course, group and file name; 0 for copies of one scenario in two places. */
static int compare_listed(const void *left, const void *right)
{
    static const char *const first[] = {"lessons", "incidents"};
    const Scenario *a = left, *b = right;
    int ahead = (int)scenario_position(a) - (int)scenario_position(b);
    if (ahead != 0) return ahead;
    int order = strcmp(text_chars(&a->group), text_chars(&b->group));
    if (order == 0) return strcmp(text_file_name(a->path.chars), text_file_name(b->path.chars));
    for (size_t i = 0; i < ARRAY_LENGTH(first); i++) {
        if (strcmp(text_chars(&a->group), first[i]) == 0) return -1;
        if (strcmp(text_chars(&b->group), first[i]) == 0) return 1;
    }
    return order;
}

bool scenarios_list(Scenarios *scenarios)
{
    bool found = false;
    for (Place place = PLACE_HERE; place < PLACE_COUNT; place++) {
        Scenarios more = {0};
        found = read_place(&more, place) || found;
        for (uint32_t i = 0; i < more.count; i++) {
            uint32_t at = 0;
            while (at < scenarios->count && compare_listed(&scenarios->items[at], &more.items[i]))
                at++;
            if (at < scenarios->count) continue;
            array_push(NULL, scenarios, more.items[i]);
            more.items[i] = (Scenario){.path = {0}};
        }
        scenarios_deinit(&more);
    }
    if (scenarios->count > 1)
        qsort(scenarios->items, scenarios->count, sizeof(Scenario), compare_listed);
    read_titles(scenarios);
    for (uint32_t i = 0; i < scenarios->count; i++) choose_name(&scenarios->items[i]);
    return found;
}
