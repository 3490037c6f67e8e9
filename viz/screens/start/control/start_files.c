/* start_files.c -- the file chooser of the start screen; see start.h. */
#include "viz/screens/start/control/start.h"

#include "viz/app/overview.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

static EntryKind kind_of(const char *path)
{
    struct stat about;
    const char *dot = strrchr(text_file_name(path), '.');
    if (stat(path, &about) != 0) return ENTRY_OTHER;
    if (S_ISDIR(about.st_mode)) return overview_is_folder(path) ? ENTRY_RUNS : ENTRY_FOLDER;
    if (dot && strcasecmp(dot, ".lua") == 0) return ENTRY_SCENARIO;
    return dot && strcasecmp(dot, ".trace") == 0 ? ENTRY_TRACE : ENTRY_OTHER;
}

static bool is_root(const Text *folder)
{
    return folder->size <= 1;
}

static void add_entry(StartScreen *screen, const char *name)
{
    StartEntry entry = {0};
    text_append(&entry.title, "%s", name);
    text_append(&entry.path, "%s/%s", is_root(&screen->folder) ? "" : screen->folder.chars, name);
    entry.kind = strcmp(name, "..") == 0 ? ENTRY_PARENT : kind_of(text_chars(&entry.path));
    array_push(NULL, &screen->entries, entry);
}

static int compare_entries(const void *left, const void *right)
{
    const StartEntry *a = left, *b = right;
    if (a->kind != b->kind) return a->kind < b->kind ? -1 : 1;
    int order = strcasecmp(text_chars(&a->title), text_chars(&b->title));
    return order != 0 ? order : strcmp(text_chars(&a->title), text_chars(&b->title));
}

/* Lists the current folder in the file chooser. ".." is added first, so that an unreadable folder can be left. */
static void read_entries(StartScreen *screen)
{
    const char *folder = text_chars(&screen->folder);
    start_screen_clear_entries(screen);
    if (!is_root(&screen->folder)) add_entry(screen, "..");
    DIR *directory = opendir(folder);
    if (!directory) {
        error_set(&screen->message, "%s cannot be read: %s", folder, strerror(errno));
        return;
    }
    for (const struct dirent *each = readdir(directory); each; each = readdir(directory)) {
        if (each->d_name[0] != '.') add_entry(screen, each->d_name);
    }
    closedir(directory);
    if (screen->entries.count > 1)
        qsort(screen->entries.items, screen->entries.count, sizeof(StartEntry), compare_entries);
}

void start_show_folder(Start *start, const char *path)
{
    StartScreen *screen = &start->screen;
    char working[PATH_MAX];
    if (!path && screen->folder.size == 0) path = getcwd(working, sizeof(working)) ? working : "/";
    if (path) {
        uint32_t size = (uint32_t)strlen(path);
        while (size > 1 && path[size - 1] == '/') size--;
        text_clear(&screen->folder);
        text_append_bytes(&screen->folder, path, size);
    }
    read_entries(screen);
    screen->page = START_FILES;
    start_screen_arrange(screen, START_ENTRY, 0);
}

/* Shows the parent folder in the file chooser, with the focus on the folder that was just left. */
void start_show_parent(Start *start)
{
    StartScreen *screen = &start->screen;
    if (is_root(&screen->folder)) return;
    Text child = {0};
    text_append(&child, "%s", text_file_name(text_chars(&screen->folder)));
    uint32_t size = screen->folder.size - child.size;
    text_cut(&screen->folder, size > 1 ? size - 1 : size);
    start_show_folder(start, NULL);
    for (uint32_t i = 0; i < screen->entries.count; i++) {
        if (strcmp(text_chars(&screen->entries.items[i].title), text_chars(&child)) != 0) continue;
        screen->first = i - i % START_PAGE_SIZE;
        start_screen_arrange(screen, START_ENTRY, i);
    }
    text_deinit(&child);
}
