/* log_files.c -- see log_files.h. */
#include "viz/cli/serve/log_files.h"

#include "sim/world/observe/logs.h"
#include "viz/os/output.h"

#include <string.h>

static bool is_log(const char *head)
{
    return strstr(head, ":M ") != NULL || strstr(head, ":S ") != NULL ||
           strstr(head, ":C ") != NULL;
}

static bool is_anything(const char *head)
{
    (void)head;
    return true;
}

/* Appends lines to a node's log. On the first call, an existing file must be a log or empty. */
static bool append(const char *folder, const char *node, Slice lines, bool is_first, Error *err)
{
    char name[64];
    snprintf(name, sizeof(name), "%s.log", node);
    if (is_first && !output_check_in(folder, name, is_log, err))
        return error_set(
            err, "%s/%s is not a log that can be continued; move it, or choose another folder",
            folder, name);
    FILE *file = output_append_in(folder, name, is_anything, err);
    if (!file) return false;
    bool is_whole = fwrite(lines.chars, 1, lines.size, file) == lines.size;
    return (fclose(file) == 0 && is_whole) ||
           error_set(err, "%s/%s cannot be written; is the disk full?", folder, name);
}

bool log_files_write(LogFiles *files, const Sim *sim, Error *err)
{
    if (!files->folder) return true;
    while (files->written.count < sim_host_count(sim)) array_push(NULL, &files->written, 0);
    for (uint32_t i = 0; i < files->written.count; i++) {
        const ServerLog *log = sim_host_log(sim, (HostId)i);
        if (!log || serverlog_count(log) == files->written.items[i]) continue;
        Slice lines = serverlog_since(log, files->written.items[i]);
        bool is_first = files->written.items[i] == 0;
        files->written.items[i] = serverlog_count(log);
        if (!append(files->folder, sim_host_name(sim, (HostId)i), lines, is_first, err))
            return false;
    }
    return true;
}

void log_files_deinit(LogFiles *files)
{
    array_deinit(NULL, &files->written);
}
