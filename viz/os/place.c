/* outputs.c -- see outputs.h. */
#define _XOPEN_SOURCE 700 /* realpath */
#include "lua/outputs.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#define LINKS_MAX 40 /* as Linux follows */

/* Splits `path` at its last slash: the folder as it really is, and the name in it. */
static bool find_folder(const char *path, Text *folder, const char **base)
{
    const char *slash = strrchr(path, '/');
    Text named = {0};
    if (slash) text_append_bytes(&named, path, (uint32_t)(slash - path + 1));
    char real[PATH_MAX];
    bool found = realpath(slash ? text_chars(&named) : ".", real) != NULL;
    text_deinit(&named);
    *base = slash ? slash + 1 : path;
    text_clear(folder);
    if (found) text_append(folder, "%s", real);
    return found;
}

/* The descriptor that "/proc/PID/fd" has under this name; -1 when the folder is another. */
static int own_descriptor(const char *folder, const char *base)
{
    char own[64];
    snprintf(own, sizeof(own), "/proc/%ld/fd", (long)getpid());
    bool is_number = *base != '\0' && strlen(base) < 9 && base[strspn(base, "0123456789")] == '\0';
    return strcmp(folder, own) == 0 && is_number ? atoi(base) : -1;
}

/* What the link says, seen from its folder; false when it is none. */
static bool follow(const char *folder, Text *path)
{
    char target[PATH_MAX];
    ssize_t size = readlink(text_chars(path), target, sizeof(target) - 1);
    if (size <= 0) return false;
    target[size] = '\0';
    text_clear(path);
    if (target[0] != '/') text_append(path, "%s/", folder);
    text_append(path, "%s", target);
    return true;
}

bool place_find(const char *name, Place *place, Error *err)
{
    Text folder = {0}, path = {0};
    bool found = false;
    int links = 0;
    *place = (Place){.descriptor = -1};
    text_append(&path, "%s", name);
    for (; !found && links < LINKS_MAX; links++) {
        const char *base;
        if (!find_folder(text_chars(&path), &folder, &base)) break;
        place->descriptor = own_descriptor(text_chars(&folder), base);
        text_clear(&place->path);
        text_append(&place->path, "%s%s%s", text_chars(&folder), folder.size > 1 ? "/" : "", base);
        text_clear(&path);
        text_append(&path, "%s", text_chars(&place->path));
        found = place->descriptor >= 0 || !follow(text_chars(&folder), &path);
    }
    if (!found)
        error_set(err, "%s cannot be written: %s", name,
                  strerror(links == LINKS_MAX ? ELOOP : errno));
    text_deinit(&folder);
    text_deinit(&path);
    return found;
}

void place_deinit(Place *place)
{
    text_deinit(&place->path);
}

/* --- which are the same --- */

/* What is known of a file that is read or written. */
typedef struct Known {
    const char *name;
    bool is_open;   /* written through a descriptor: nothing is replaced */
    bool exists;    /* then `about` is filled in */
    bool is_device; /* takes what comes, from everybody */
    Place place;
    struct stat about;
} Known;

static Known know_descriptor(const char *name, int descriptor)
{
    Known known = {.name = name, .is_open = true, .place.descriptor = descriptor};
    known.exists = fstat(descriptor, &known.about) == 0;
    known.is_device = known.exists && S_ISCHR(known.about.st_mode);
    return known;
}

static bool know_output(const Output *output, Known *known, Error *err)
{
    Place place;
    if (strcmp(output->name, "-") == 0) {
        *known = know_descriptor(output->name, STDOUT_FILENO);
        return true;
    }
    if (!place_find(output->name, &place, err)) return false;
    if (place.descriptor >= 0) {
        *known = know_descriptor(output->name, place.descriptor);
        place_deinit(&place);
        return true;
    }
    *known = (Known){.name = output->name, .place = place};
    known->exists = stat(text_chars(&place.path), &known->about) == 0;
    known->is_device = known->exists && S_ISCHR(known->about.st_mode);
    return true;
}

static bool is_same(const Known *a, const Known *b)
{
    if (a->exists != b->exists) return false;
    if (!a->exists)
        return !a->is_open && !b->is_open &&
               strcmp(text_chars(&a->place.path), text_chars(&b->place.path)) == 0;
    return a->about.st_dev == b->about.st_dev && a->about.st_ino == b->about.st_ino;
}

static bool is_file(const Known *known)
{
    return known->exists && S_ISREG(known->about.st_mode);
}

static bool is_scenario(const char *name)
{
    size_t size = strlen(name);
    return size > 4 && strcasecmp(name + size - 4, ".lua") == 0;
}

static Known know_input(const char *name)
{
    if (strcmp(name, "-") == 0) return know_descriptor("standard input", STDIN_FILENO);
    Known known = {.name = name};
    known.exists = stat(name, &known.about) == 0;
    return known;
}

/* The output `at` against what is read, the outputs before it, and standard output. */
static bool is_apart(const char *input, const Output *outputs, const Known *known, uint32_t at,
                     Error *err)
{
    const Known *one = &known[at], source = know_input(input),
                out = know_descriptor("-", STDOUT_FILENO);
    const char *option = outputs[at].option;
    bool same_text = strcmp(input, one->name) == 0;
    if (is_file(&source) && is_same(&source, one))
        return error_set(err, "%s %s would write over %s%s; choose another name", option, one->name,
                         same_text ? "the file that is read" : source.name,
                         same_text ? "" : ", which is read");
    if (!one->is_open && is_file(one) && is_scenario(one->name))
        return error_set(err, "%s %s would write over a scenario; choose another name", option,
                         one->name);
    for (uint32_t i = 0; i < at; i++) {
        bool same_name = strcmp(one->name, known[i].name) == 0;
        bool both_out = same_name && strcmp(one->name, "-") == 0;
        if (!both_out && (one->is_device || !is_same(one, &known[i]))) continue;
        return error_set(err, "%s and %s name the same file, %s%s%s; give them two names",
                         outputs[i].option, option, known[i].name, same_name ? "" : " and ",
                         same_name ? "" : one->name);
    }
    if (!one->is_open && is_file(one) && is_same(one, &out))
        return error_set(err,
                         "%s %s is the file that standard output goes to, too; choose another name",
                         option, one->name);
    return true;
}

bool outputs_apart(const char *input, const Output *outputs, uint32_t count, Error *err)
{
    Known known[8] = {{0}};
    bool apart = true;
    SIM_ASSERT(count <= ARRAY_LENGTH(known));
    for (uint32_t i = 0; i < count && apart; i++)
        apart = know_output(&outputs[i], &known[i], err) && is_apart(input, outputs, known, i, err);
    for (uint32_t i = 0; i < count; i++) place_deinit(&known[i].place);
    return apart;
}

bool output_is_closed(const Output *output, Error *err)
{
    Known known = {0};
    if (strcmp(output->name, "-") == 0)
        return error_set(err, "%s - is no name; a picture goes to a file", output->option);
    if (!know_output(output, &known, err)) return false;
    bool closed = !known.is_open || !is_file(&known);
    place_deinit(&known.place);
    return closed || error_set(err, "%s %s is a file that is open already; give a name of its own",
                               output->option, output->name);
}

bool outputs_spare_input(const char *input, Error *err)
{
    Known source = know_input(input), out = know_descriptor("-", STDOUT_FILENO);
    if (!is_file(&source) || !is_same(&source, &out)) return true;
    return error_set(err, "standard output goes to %s, which is read; send it to another file",
                     source.name);
}
