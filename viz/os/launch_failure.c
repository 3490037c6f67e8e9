/* launch_failure.c -- This file reports a command that cannot be started (launch.h), also for the npm package. */
#include "sim/base/text/redact.h"
#include "viz/os/launch.h"
#include "viz/os/report.h"

#include <errno.h>
#include <string.h>

int launch_report_failure(const char *program, int reason)
{
    bool is_missing = reason == ENOENT || reason == ENOTDIR;
    Slice name = slice_of(program);
    Text shown = {0};
    redact_argument(&shown, &name, 0);
    if (is_missing)
        report_print(stderr, "slotscope: command \"%s\" was not found%s\n", text_chars(&shown),
                     strchr(program, ' ') ? "; give its words separately, or use sh -c" : "");
    else
        report_print(stderr, "slotscope: command \"%s\" cannot be executed: %s\n",
                     text_chars(&shown), strerror(reason));
    text_deinit(&shown);
    return is_missing ? LAUNCH_NOT_FOUND : LAUNCH_NOT_EXECUTABLE;
}
