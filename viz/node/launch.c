/* launch.c -- This file implements viz/os/launch.h. The host starts and ends the processes (command.ts). */
#include "viz/os/launch.h"

#include "sim/base/array.h"
#include "viz/node/host.h"

#define UNSENT_MAX 65536 /* as much as a pipe holds */

struct Launch {
    const char *const *words;
    uint32_t count;
    LaunchStreams streams;
    ARRAY_OF(Text) variables; /* names and values in turn */
    bool has_started;
    int failure; /* the status of a command that could not be started, once that is reported */
};

Launch *launch_prepare(const char *const *words, uint32_t count, LaunchStreams streams, Error *err)
{
    (void)err;
    Launch *launch = mem_alloc(NULL, sizeof(*launch));
    *launch = (Launch){.words = words, .count = count, .streams = streams};
    return launch;
}

void launch_set(Launch *launch, const char *name, const char *value)
{
    const char *const both[] = {name, value};
    for (size_t i = 0; i < ARRAY_LENGTH(both); i++) {
        Text copy = {0};
        text_append(&copy, "%s", both[i]);
        array_push(NULL, &launch->variables, copy);
    }
}

void launch_start(Launch *launch)
{
    ARRAY_OF(const char *) variables = {0};
    for (uint32_t i = 0; i < launch->variables.count; i++)
        array_push(NULL, &variables, text_chars(&launch->variables.items[i]));
    js_launch(launch->words, launch->count, variables.items, variables.count,
              launch->streams == LAUNCH_PIPED);
    launch->has_started = true;
    array_deinit(NULL, &variables);
}

void launch_write(Launch *launch, Slice line)
{
    int unsent = launch->has_started ? js_unsent(NODE_COMMAND) : -1;
    if (unsent >= 0 && unsent < UNSENT_MAX) js_write(NODE_COMMAND, line.chars, line.size, true);
}

void launch_close_input(Launch *launch)
{
    if (launch->has_started) js_end(NODE_COMMAND, NODE_SHUT_DOWN);
}

void launch_read(Launch *launch, Text *output, uint32_t most)
{
    char bytes[4096];
    for (int size = launch->has_started; size > 0 && output->size < most;) {
        size = js_read(NODE_COMMAND, bytes, sizeof(bytes));
        if (size > 0) text_append_bytes(output, bytes, (uint32_t)size);
    }
}

bool launch_has_failed(Launch *launch)
{
    if (launch->has_started && launch->failure == 0 && js_command_error() != 0)
        launch->failure = launch_report_failure(launch->words[0], js_command_error());
    return launch->failure != 0;
}

bool launch_poll(Launch *launch, int *status)
{
    js_receive(0);
    int ended = launch->has_started ? js_command_status() : -1;
    if (launch_has_failed(launch)) ended = launch->failure;
    *status = ended < 0 ? 0 : ended;
    return ended >= 0;
}

bool launch_finish(Launch *launch)
{
    if (!launch) return false;
    bool has_ended = launch->has_started && js_command_status() >= 0;
    bool has_left_some = launch->has_started && js_end_command() && has_ended;
    for (uint32_t i = 0; i < launch->variables.count; i++) text_deinit(&launch->variables.items[i]);
    array_deinit(NULL, &launch->variables);
    mem_free(NULL, launch, sizeof(*launch));
    return has_left_some;
}
