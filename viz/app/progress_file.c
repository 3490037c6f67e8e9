/* progress_file.c -- see progress_file.h. The file has one entry per line: "done 3", "lesson 13",
 * "beat 5". Other lines are ignored. */
#include "viz/app/progress_file.h"

#include "viz/os/files.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define FILE_SIZE_MAX 4096u
#define BEAT_MAX      999999u

void progress_file_path(const char *state_home, const char *home, Text *path)
{
    if (state_home && state_home[0] == '/') text_append(path, "%s/slotscope/progress", state_home);
    else if (home && home[0] == '/') text_append(path, "%s/.local/state/slotscope/progress", home);
}

/* Returns the number after `word` if the line consists of just these two and it is at most `max`; otherwise 0. */
static uint32_t read_value(const char *line, const char *word, uint32_t max)
{
    size_t size = strlen(word);
    if (strncmp(line, word, size) != 0) return 0;
    size_t digits = strspn(line + size, "0123456789");
    if (digits == 0 || line[size + digits] != '\n') return 0;
    unsigned long value = strtoul(line + size, NULL, 10);
    return value <= max ? (uint32_t)value : 0;
}

CourseProgress progress_file_read(const char *path)
{
    CourseProgress progress = {0};
    Text text = {0};
    file_read_head(path, FILE_SIZE_MAX, &text);
    for (const char *line = text_chars(&text); line; line = strchr(line, '\n')) {
        line += *line == '\n';
        uint32_t done = read_value(line, "done ", COURSE_NUMBER_MAX);
        uint32_t lesson = read_value(line, "lesson ", COURSE_NUMBER_MAX);
        uint32_t beat = read_value(line, "beat ", BEAT_MAX);
        if (done > 0) progress.is_done[done] = true;
        if (course_position(lesson) < course_get()->count) progress.lesson = lesson;
        if (beat > 0 && progress.lesson > 0) progress.beat = beat - 1;
    }
    text_deinit(&text);
    return progress;
}

static void make_folders(const char *path)
{
    Text folder = {0};
    for (const char *slash = strchr(path + 1, '/'); slash; slash = strchr(slash + 1, '/')) {
        text_clear(&folder);
        text_append_bytes(&folder, path, (uint32_t)(slash - path));
        mkdir(text_chars(&folder), S_IRWXU); /* if this fails, writing the file fails too */
    }
    text_deinit(&folder);
}

Text progress_file_sibling(const char *path, const char *name)
{
    Text sibling = {0};
    if (path[0]) text_append(&sibling, "%.*s%s", (int)(text_file_name(path) - path), path, name);
    return sibling;
}

bool progress_file_replace(const char *path, const char *text)
{
    struct stat about;
    bool exists = stat(path, &about) == 0;
    /* Replace only a regular file: if the path is a named pipe, writing would block. */
    if (path[0] == '\0' || (exists && !S_ISREG(about.st_mode))) return false;
    if (exists && access(path, R_OK) != 0) return false;
    if (!exists) make_folders(path);
    return file_write(path, text, strlen(text), NULL);
}

void progress_file_write(const char *path, CourseProgress *progress)
{
    CourseProgress saved = progress_file_read(path);
    Text text = {0};
    text_append(&text, "lesson %u\nbeat %u\n", progress->lesson, progress->beat + 1);
    for (uint32_t number = 1; number <= COURSE_NUMBER_MAX; number++) {
        if (saved.is_done[number]) progress->is_done[number] = true;
        if (progress->is_done[number]) text_append(&text, "done %u\n", number);
    }
    progress_file_replace(path, text_chars(&text));
    text_deinit(&text);
}

uint32_t progress_file_read_choice(const char *path, const char *name, uint32_t most)
{
    Text file = progress_file_sibling(path, name), text = {0};
    file_read_head(text_chars(&file), FILE_SIZE_MAX, &text);
    uint32_t choice = (uint32_t)read_value(text_chars(&text), "", most);
    text_deinit(&file);
    text_deinit(&text);
    return choice;
}

void progress_file_write_choice(const char *path, const char *name, uint32_t choice)
{
    Text file = progress_file_sibling(path, name);
    char text[] = {(char)('0' + choice), '\n', '\0'};
    progress_file_replace(text_chars(&file), text);
    text_deinit(&file);
}
