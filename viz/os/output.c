/* output.c -- writes files atomically, and never over an input of the command; see output.h. */
#include "viz/os/output.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "viz/os/files.h"
#include "viz/os/interrupt.h"
#include "viz/os/place.h"

#include <dirent.h>
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#ifdef __APPLE__
#define st_mtim st_mtimespec
#endif

/* A temporary file's name is this prefix, the process ID, and six characters that mkstemp replaces. */
#define TEMPORARY_PREFIX ".slotscope.part."
#define TEMPORARY_SUFFIX                                                                           \
    ".XX"                                                                                          \
    "XX"                                                                                           \
    "XX"

typedef struct Protected {
    Text name;
    struct stat about;
    bool is_stdin;
} Protected;

/* The files that no output may overwrite. The list is global, because this holds for the whole process. */
static ARRAY_OF(Protected) inputs;
static OutFile *open_outputs;

static bool is_same_file(const struct stat *a, const struct stat *b)
{
    return a->st_dev == b->st_dev && a->st_ino == b->st_ino;
}

static const char *display_name(const char *name)
{
    return strcmp(name, "-") == 0 ? "standard output" : name;
}

static bool refuse_errno(const char *name, int number, Error *err)
{
    return error_set(err, "%s cannot be written: %s", display_name(name), strerror(number));
}

/* --- inputs --- */

/* Whether `about` is the stat() data of this input file. An equal inode number is not enough, because it is reused
 * after a deletion, as when an editor saves. So the file must also be unchanged, or still have the input's name. */
static bool is_input(const Protected *input, const struct stat *about)
{
    struct stat now;
    const struct stat *then = &input->about;
    if (!is_same_file(then, about)) return false;
    bool is_unchanged = then->st_size == about->st_size &&
                        then->st_mtim.tv_sec == about->st_mtim.tv_sec &&
                        then->st_mtim.tv_nsec == about->st_mtim.tv_nsec;
    return input->is_stdin || is_unchanged ||
           (stat(text_chars(&input->name), &now) == 0 && is_same_file(&now, about));
}

static const Protected *find_input(const struct stat *about)
{
    for (uint32_t i = 0; i < inputs.count; i++)
        if (is_input(&inputs.items[i], about)) return &inputs.items[i];
    return NULL;
}

void output_protect(const char *input)
{
    bool is_stdin = strcmp(input, "-") == 0;
    Protected entry = {.is_stdin = is_stdin};
    if ((is_stdin ? fstat(STDIN_FILENO, &entry.about) : stat(input, &entry.about)) != 0) return;
    if (!S_ISREG(entry.about.st_mode) || find_input(&entry.about)) return;
    text_append(&entry.name, "%s", is_stdin ? "standard input" : input);
    array_push(NULL, &inputs, entry);
}

bool output_check_stdout(Error *err)
{
    struct stat about;
    const Protected *input = fstat(STDOUT_FILENO, &about) == 0 ? find_input(&about) : NULL;
    return !input ||
           error_set(err,
                     "standard output goes to %s, which is an input; redirect it to another file",
                     text_chars(&input->name));
}

/* --- what a name leads to --- */

typedef struct Target {
    Place place;
    bool exists; /* the output file exists already, and `about` holds its stat() data */
    struct stat about;
} Target;

static bool find_target(const char *name, Target *target, Error *err)
{
    *target = (Target){.place.descriptor = STDOUT_FILENO};
    if (strcmp(name, "-") != 0 && !place_find(name, &target->place, err)) return false;
    int descriptor = target->place.descriptor;
    target->exists = (descriptor >= 0 ? fstat(descriptor, &target->about)
                                      : stat(text_chars(&target->place.path), &target->about)) == 0;
    return true;
}

/* Returns true if the target is written under a temporary name, and then renamed. */
static bool is_renamed(const Target *target)
{
    return target->place.descriptor < 0 && (!target->exists || S_ISREG(target->about.st_mode));
}

/* Returns true if two outputs are the same file. Terminals and /dev/null may be used for several outputs. */
static bool collides(const OutFile *file, const Target *target, const OutFile *other)
{
    Target known;
    if (strcmp(file->name, "-") == 0 && strcmp(other->name, "-") == 0) return true;
    if (target->exists && S_ISCHR(target->about.st_mode)) return false;
    if (!find_target(other->name, &known, NULL)) return false;
    bool is_same = target->exists ? known.exists && is_same_file(&known.about, &target->about)
                                  : strcmp(text_chars(&known.place.path),
                                           text_chars(&target->place.path)) == 0;
    place_deinit(&known.place);
    return is_same;
}

static bool has_lua_suffix(const char *name)
{
    size_t size = strlen(name);
    return size > 4 && strcasecmp(name + size - 4, ".lua") == 0;
}

/* Checks that an existing file may be overwritten: for example, it is writable and is not an input of the command. */
static bool may_replace(const OutFile *file, const Target *target, Error *err)
{
    struct stat out;
    const char *name = file->name, *path = text_chars(&target->place.path);
    const Protected *input = find_input(&target->about);
    if (S_ISDIR(target->about.st_mode))
        return error_set(err, "%s is a folder; it cannot be written as a file", name);
    if (input)
        return error_set(err,
                         "the output %s would overwrite %s, which is an input; choose another name",
                         name, text_chars(&input->name));
    if (target->place.descriptor >= 0) return true;
    /* Check explicitly, because rename() would also replace a read-only file. */
    if (access(path, W_OK) != 0) return refuse_errno(name, errno, err);
    if (!is_renamed(target)) return true;
    if (!file->is_scenario && (has_lua_suffix(name) || has_lua_suffix(path)))
        return error_set(err, "the output %s would overwrite a scenario; choose another name",
                         name);
    if (fstat(STDOUT_FILENO, &out) == 0 && is_same_file(&out, &target->about))
        return error_set(err, "%s is also the standard output; choose another name", name);
    return true;
}

static bool may_write(const OutFile *file, const Target *target, Error *err)
{
    if (target->exists && !may_replace(file, target, err)) return false;
    for (const OutFile *other = open_outputs; other; other = other->next) {
        if (other != file && collides(file, target, other))
            return error_set(err, "the outputs %s and %s are the same file; choose different names",
                             other->name, file->name);
    }
    return true;
}

/* --- writing --- */

/* Creates the temporary file in the target's folder, so that it can be renamed. Only its owner can read it. */
static FILE *open_temporary(OutFile *file, const Target *target)
{
    const char *path = text_chars(&file->path);
    mode_t mask = umask(0);
    umask(mask);
    file->mode = target->exists ? target->about.st_mode : 0666 & ~mask;
    text_append_bytes(&file->temporary, path, (uint32_t)(text_file_name(path) - path));
    text_append(&file->temporary, TEMPORARY_PREFIX "%ld" TEMPORARY_SUFFIX, (long)getpid());
    interrupt_guard_outputs();
    int descriptor = mkstemp(file->temporary.chars);
    if (descriptor < 0) return NULL;
    FILE *stream = fdopen(descriptor, "wb");
    if (!stream) {
        close(descriptor);
        unlink(text_chars(&file->temporary));
    }
    return stream;
}

static FILE *open_stream(OutFile *file, const Target *target)
{
    int descriptor = target->place.descriptor;
    if (is_renamed(target)) return open_temporary(file, target);
    if (descriptor < 0) return fopen(file->name, "wb"); /* a device or a pipe */
    if (descriptor == STDOUT_FILENO) return stdout;
    int copy = dup(descriptor);
    FILE *stream = copy >= 0 ? fdopen(copy, "wb") : NULL;
    if (!stream && copy >= 0) close(copy);
    return stream;
}

static void release(OutFile *file)
{
    for (OutFile **link = &open_outputs; *link; link = &(*link)->next) {
        if (*link != file) continue;
        *link = file->next;
        break;
    }
    file->stream = NULL;
    text_deinit(&file->path);
    text_deinit(&file->temporary);
}

static bool open_output(OutFile *file, Error *err)
{
    Target target;
    if (!find_target(file->name, &target, err)) return false;
    file->path = target.place.path;
    if (may_write(file, &target, err)) {
        file->stream = open_stream(file, &target);
        if (!file->stream) refuse_errno(file->name, errno, err);
    }
    if (!file->stream) {
        release(file);
        return false;
    }
    file->next = open_outputs;
    open_outputs = file;
    return true;
}

bool outfile_open(OutFile *file, const char *name, Error *err)
{
    *file = (OutFile){.name = name};
    return open_output(file, err);
}

bool outfile_open_scenario(OutFile *file, const char *name, Error *err)
{
    *file = (OutFile){.name = name, .is_scenario = true};
    return open_output(file, err);
}

/* Flushes and closes a stream. Returns 0 or an errno value. */
static int close_stream(FILE *stream, bool replaces)
{
    errno = 0;
    int number = fflush(stream) == 0 && !ferror(stream) ? 0 : errno ? errno : EIO;
    /* The new contents must be on disk before they replace the old ones. EINVAL means that fsync is unsupported. */
    if (number == 0 && replaces && fsync(fileno(stream)) != 0 && errno != EINVAL) number = errno;
    if (stream != stdout && fclose(stream) != 0 && number == 0) number = errno;
    return number;
}

/* A private output loses the permissions of other users, even if the shell has created it. */
static void set_permissions(const OutFile *file)
{
    struct stat about;
    int descriptor = fileno(file->stream);
    mode_t allowed = file->access == OUTPUT_PRIVATE ? S_IRWXU : 0777;
    if (file->temporary.size > 0) fchmod(descriptor, (mode_t)(file->mode & allowed));
    else if (file->access == OUTPUT_PRIVATE && fstat(descriptor, &about) == 0 &&
             S_ISREG(about.st_mode))
        fchmod(descriptor, about.st_mode & allowed);
}

bool outfile_finish(OutFile *file, Error *err)
{
    SIM_ASSERT(file->stream != NULL);
    const char *temporary = text_chars(&file->temporary), *path = text_chars(&file->path);
    Target target = {.place = {.descriptor = -1, .path = file->path}};
    target.exists = *temporary != '\0' && stat(path, &target.about) == 0;
    set_permissions(file);

    int number = close_stream(file->stream, target.exists);
    bool ok = number == 0 || refuse_errno(file->name, number, err);
    /* Check again that the target may be replaced: the command may have read it as an input in the meantime. */
    ok = ok && (!target.exists || may_replace(file, &target, err));
    if (ok && *temporary != '\0' && rename(temporary, path) != 0)
        ok = refuse_errno(file->name, errno, err);
    if (!ok && *temporary != '\0') unlink(temporary);
    release(file);
    return ok;
}

void outfile_abandon(OutFile *file)
{
    if (!file->stream) return;
    if (file->stream != stdout) fclose(file->stream);
    if (file->temporary.size > 0) unlink(text_chars(&file->temporary));
    release(file);
}

bool outfile_fail(OutFile *file, Error *err)
{
    refuse_errno(file->name, errno, err);
    outfile_abandon(file);
    return false;
}

bool outfile_append(OutFile *file, const void *bytes, size_t size, Error *err)
{
    return fwrite(bytes, 1, size, file->stream) == size || outfile_fail(file, err);
}

bool outfile_write(OutFile *file, const void *bytes, size_t size, Error *err)
{
    return outfile_append(file, bytes, size, err) && outfile_finish(file, err);
}

bool file_write(const char *name, const void *bytes, size_t size, Error *err)
{
    OutFile file;
    return outfile_open(&file, name, err) && outfile_write(&file, bytes, size, err);
}

static bool check_output(OutFile *file, Error *err)
{
    Target target;
    if (!find_target(file->name, &target, err)) return false;
    bool is_file = is_renamed(&target);
    bool ok = is_file ? open_output(file, err) : may_write(file, &target, err);
    outfile_abandon(file);
    place_deinit(&target.place);
    return ok;
}

bool output_check(const char *name, Error *err)
{
    return check_output(&(OutFile){.name = name}, err);
}

void output_remove_temporaries(void)
{
    for (const OutFile *file = open_outputs; file; file = file->next)
        if (file->temporary.size > 0) unlink(file->temporary.chars);
}

bool output_make_staging(const char *folder, Text *path)
{
    output_remove_orphans(folder);
    text_append(path, "%s/" TEMPORARY_PREFIX "%ld", folder, (long)getpid());
    output_remove_staging(text_chars(path)); /* a killed process may have had the same ID */
    return mkdir(text_chars(path), 0700) == 0;
}

void output_remove_staging(const char *path)
{
    struct stat about;
    DIR *directory = lstat(path, &about) == 0 && S_ISDIR(about.st_mode) ? opendir(path) : NULL;
    if (!directory) return;
    for (const struct dirent *entry; (entry = readdir(directory)) != NULL;)
        /* NOLINTNEXTLINE(clang-analyzer-unix.StdCLibraryFunctions): an open folder has a descriptor */
        unlinkat(dirfd(directory), entry->d_name, 0);
    closedir(directory);
    rmdir(path);
}

/* If this is a temporary name of a process that has ended, returns what follows the process ID in it; else NULL. */
static const char *orphan_suffix(const char *name)
{
    char *suffix;
    if (strncmp(name, TEMPORARY_PREFIX, strlen(TEMPORARY_PREFIX)) != 0) return NULL;
    long writer = strtol(name + strlen(TEMPORARY_PREFIX), &suffix, 10);
    return writer > 0 && kill((pid_t)writer, 0) != 0 && errno == ESRCH ? suffix : NULL;
}

void output_remove_orphans(const char *folder)
{
    DIR *directory = opendir(folder);
    Text path = {0};
    if (!directory) return;
    for (const struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        const char *suffix = orphan_suffix(entry->d_name);
        if (!suffix) continue;
        text_clear(&path);
        text_append(&path, "%s/%s", folder, entry->d_name);
        if (suffix[0] == '\0') output_remove_staging(text_chars(&path));
        if (suffix[0] == '.' && strlen(suffix) == strlen(TEMPORARY_SUFFIX))
            unlink(text_chars(&path));
    }
    text_deinit(&path);
    closedir(directory);
}

/* --- files that the program names --- */

static bool is_recognized(const char *name, OutputRecognizer *is_own)
{
    Text head = {0};
    bool recognized =
        is_own && file_read_head(name, OUTPUT_HEAD_SIZE, &head) && is_own(text_chars(&head));
    text_deinit(&head);
    return recognized;
}

bool output_check_own(const char *name, OutputRecognizer *is_own, Error *err)
{
    struct stat about;
    bool has_contents = stat(name, &about) == 0 && S_ISREG(about.st_mode) && about.st_size > 0;
    if (has_contents && !find_input(&about) && !is_recognized(name, is_own))
        return error_set(err,
                         "%s exists, and this command did not write it; move it, or choose another "
                         "output with -o",
                         name);
    return check_output(&(OutFile){.name = name, .is_scenario = true}, err);
}

bool output_check_in(const char *folder, const char *name, OutputRecognizer *is_own, Error *err)
{
    Text path = {0};
    struct stat about;
    if (stat(folder, &about) != 0 && errno == ENOENT) return true;
    text_append(&path, "%s/%s", folder, name);
    bool ok = output_check_own(text_chars(&path), is_own, err);
    text_deinit(&path);
    return ok;
}

bool output_make_folder(const char *folder, Error *err)
{
    struct stat about;
    if (mkdir(folder, 0777) == 0) return true;
    if (errno != EEXIST)
        return error_set(err, "the folder %s cannot be created: %s", folder, strerror(errno));
    return (stat(folder, &about) == 0 && S_ISDIR(about.st_mode)) ||
           error_set(err, "%s is a file, but the output must be a folder; choose another name",
                     folder);
}

bool file_write_in(const char *folder, const char *name, OutputRecognizer *is_own,
                   OutputAccess access, const void *bytes, size_t size, Error *err)
{
    OutFile file;
    Text path = {0};
    text_append(&path, "%s/%s", folder, name);
    bool ok = output_check_own(text_chars(&path), is_own, err) &&
              outfile_open_scenario(&file, text_chars(&path), err);
    file.access = access;
    ok = ok && outfile_write(&file, bytes, size, err);
    text_deinit(&path);
    return ok;
}

FILE *output_append_in(const char *folder, const char *name, OutputRecognizer *is_own, Error *err)
{
    Text path = {0};
    FILE *stream = NULL;
    text_append(&path, "%s/%s", folder, name);
    if (output_check_own(text_chars(&path), is_own, err)) {
        stream = fopen(text_chars(&path), "ab");
        if (!stream) refuse_errno(text_chars(&path), errno, err);
    }
    text_deinit(&path);
    return stream;
}

static void restrict_path(const char *path)
{
    struct stat about;
    if (stat(path, &about) == 0) chmod(path, about.st_mode & S_IRWXU);
}

void output_restrict_folder(const char *folder, const char *const *names)
{
    DIR *directory = opendir(folder);
    Text path = {0};
    bool has_others = false;
    if (!directory) return;
    for (const struct dirent *entry; (entry = readdir(directory)) != NULL;) {
        const char *found = entry->d_name, *const *name = names;
        while (*name && strcmp(*name, found) != 0) name++;
        text_clear(&path);
        text_append(&path, "%s/%s", folder, found);
        if (*name) restrict_path(text_chars(&path));
        else
            has_others |= strcmp(found, ".") != 0 && strcmp(found, "..") != 0 &&
                          strncmp(found, TEMPORARY_PREFIX, strlen(TEMPORARY_PREFIX)) != 0;
    }
    if (!has_others) restrict_path(folder);
    text_deinit(&path);
    closedir(directory);
}

void output_propose_scenario(const char *stem, Text *path)
{
    const char *home = getenv("HOME");
    char folder[2];
    bool is_usable = access(".", W_OK) == 0 && !getcwd(folder, sizeof(folder)); /* only "/" fits */
    if (!is_usable && home && home[0] == '/') text_append(path, "%s/", home);
    uint32_t size = path->size;
    text_append(path, "%s.lua", stem);
    for (uint32_t number = 2; access(path->chars, F_OK) == 0; number++) {
        text_cut(path, size);
        text_append(path, "%s-%u.lua", stem, number);
    }
}
