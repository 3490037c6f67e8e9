/* log_files.h -- This module implements `slotscope serve --logs DIR`: it appends each node's log to DIR/NAME.log. */
#ifndef CLI_LOG_FILES_H
#define CLI_LOG_FILES_H

#include "sim/base/array.h"
#include "sim/world/sim.h"

typedef struct LogFiles {
    const char *folder;         /* the folder of --logs, not copied; if NULL, nothing is written */
    ARRAY_OF(uint64_t) written; /* the number of lines written, by HostId */
} LogFiles;

/* Appends the new log lines of all nodes. A file is open only during the call, so it can be moved or deleted later. */
[[nodiscard]] bool log_files_write(LogFiles *files, const Sim *sim, Error *err);
void log_files_deinit(LogFiles *files);

#endif
