/* work_folder.c -- see work_folder.h. */
#include "viz/app/work_folder.h"

#include "lua/classroom/work/hand_in.h"
#include "viz/app/progress_file.h"
#include "viz/os/files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define ENDING    ".json"
#define PATH_SIZE 4096U

static Text path_of(const Text *progress_path, const char *key)
{
    Text path = progress_file_sibling(text_chars(progress_path), "work/");
    if (path.size > 0)
        text_append(&path, "%s%s", key, strcmp(key, LEARNER_NAME_KEY) == 0 ? "" : ENDING);
    return path;
}

static void load(void *state, const char *key, Text *out)
{
    Text path = path_of(state, key);
    file_read_head(text_chars(&path), HAND_IN_SIZE_MAX, out);
    text_deinit(&path);
}

static bool save(void *state, const char *key, const char *text)
{
    Text path = path_of(state, key);
    bool is_saved =
        strlen(text) < HAND_IN_SIZE_MAX && progress_file_replace(text_chars(&path), text);
    text_deinit(&path);
    return is_saved;
}

/* Creates an empty file whose name is new: NAME, or NAME with "-2", "-3" and so on before its suffix. */
static bool reserve(const char *folder, const char *name, Text *path, Error *err)
{
    int stem = (int)(strlen(name) - strlen(HAND_IN_SUFFIX));
    for (uint32_t copy = 1;; copy++) {
        text_clear(path);
        text_append(path, "%s/%.*s", folder, stem, name);
        if (copy > 1) text_append(path, "-%u", copy);
        text_append(path, HAND_IN_SUFFIX);
        int file = open(text_chars(path), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
        if (file >= 0) return close(file) == 0;
        if (errno != EEXIST) return error_set(err, "%s: %s", folder, strerror(errno));
    }
}

static bool deliver_to(const char *folder, const char *name, const char *text, Text *message,
                       Error *err)
{
    Text path = {0};
    bool is_reserved = reserve(folder, name, &path, err);
    bool is_saved = is_reserved && file_write(text_chars(&path), text, strlen(text), err);
    if (is_saved)
        text_append(message, "Saved as %s\nin %s\nGive this file to your teacher.",
                    text_file_name(text_chars(&path)), folder);
    else if (is_reserved) unlink(text_chars(&path));
    text_deinit(&path);
    return is_saved;
}

/* Saves a hand-in file in the working folder, else in HOME. "/" is skipped, as a desktop may start programs there. */
static bool deliver(void *state, const char *name, const char *text, Text *message)
{
    const char *home = getenv("HOME");
    char folder[PATH_SIZE];
    Error err = {"there is no working folder"};
    (void)state;
    if (getcwd(folder, sizeof(folder)) && folder[1] &&
        deliver_to(folder, name, text, message, &err))
        return true;
    if (home && home[0] == '/' && deliver_to(home, name, text, message, &err)) return true;
    text_append(message, "The file was not saved (%s). Start Slotscope in a writable folder.",
                err.text);
    return false;
}

LearnerStore work_folder_store(Text *progress_path)
{
    return (LearnerStore){progress_path, "saved on this computer", load, save, deliver};
}

static int is_current_record(const struct dirent *entry)
{
    const char *dot = strrchr(entry->d_name, '.');
    return dot && strcmp(dot, ENDING) == 0 && !strstr(entry->d_name, LEARNER_OLD_MARK);
}

static void read_record(const char *path, WorkRecords *records, Text *damaged)
{
    Text text = {0};
    Error err = {{0}};
    WorkRecord record;
    file_read_head(path, HAND_IN_SIZE_MAX, &text);
    if (!work_parse(&record, text_chars(&text), &err))
        text_append(damaged, "%s%s", damaged->size > 0 ? ", " : "", text_file_name(path));
    else if (free_play_is_named(text_chars(&record.scenario)) &&
             !strstr(text_file_name(path), LEARNER_OWN_MARK))
        work_deinit(&record);
    else array_push(NULL, records, record);
    text_deinit(&text);
}

void work_folder_read(const char *progress_path, WorkRecords *records, Text *damaged)
{
    Text path = progress_file_sibling(progress_path, "work/");
    uint32_t size = path.size;
    struct dirent **entries = NULL;
    int count = scandir(text_chars(&path), &entries, is_current_record, alphasort);
    for (int i = 0; i < count; i++) {
        text_cut(&path, size);
        text_append(&path, "%s", entries[i]->d_name);
        read_record(text_chars(&path), records, damaged);
        free(entries[i]);
    }
    free((void *)entries);
    text_deinit(&path);
}
