/* pause.c -- which commands must wait, for which purpose, until when (pause.h). */
#include "sim/server/pause.h"

#include "sim/server/server_internal.h"

#include <inttypes.h>

static bool is_over(const Pause *pause, uint64_t now_ms)
{
    return pause->kind == PAUSE_OFF || pause->until_ms < now_ms;
}

void pause_begin(Server *server, PausePurpose purpose, Pause pause, uint64_t now_ms)
{
    Pause *old = &server->pauses[purpose];
    if (!is_over(old, now_ms)) {
        if (old->kind > pause.kind) pause.kind = old->kind;
        if (old->until_ms > pause.until_ms) pause.until_ms = old->until_ms;
    }
    *old = pause;
}

void pause_end(Server *server, PausePurpose purpose)
{
    server->pauses[purpose] = (Pause){0};
}

PauseKind pause_now(const Server *server, uint64_t now_ms)
{
    PauseKind kind = shutdown_is_waiting(server) ? PAUSE_WRITES : PAUSE_OFF;
    for (uint32_t i = 0; i < PAUSE_PURPOSE_COUNT; i++) {
        const Pause *pause = &server->pauses[i];
        if (!is_over(pause, now_ms) && pause->kind > kind) kind = pause->kind;
    }
    return kind;
}

/* Of the pauses of the strictest kind, the one that lasts longest gives the reason. */
void pause_append_info(const Server *server, uint64_t now_ms, Text *out)
{
    static const char *const actions[] = {"none", "write", "all"};
    static const char *const reasons[PAUSE_PURPOSE_COUNT] = {
        [PAUSE_BY_CLIENT] = "client_pause",
        [PAUSE_BY_FAILOVER] = "failover_in_progress",
        [PAUSE_BY_SLOTS] = "slot_migration_in_progress",
    };
    PauseKind kind = pause_now(server, now_ms);
    const char *reason = "none";
    uint64_t until_ms = now_ms;
    for (uint32_t i = 0; kind != PAUSE_OFF && i < PAUSE_PURPOSE_COUNT; i++) {
        const Pause *pause = &server->pauses[i];
        if (pause->kind != kind || pause->until_ms < until_ms) continue;
        until_ms = pause->until_ms;
        reason = reasons[i];
    }
    if (kind == PAUSE_WRITES && shutdown_is_waiting(server)) { /* its pause has no end */
        until_ms = INT64_MAX;
        reason = "shutdown_in_progress";
    }
    text_append(
        out, "paused_reason:%s\r\npaused_actions:%s\r\npaused_timeout_milliseconds:%" PRIu64 "\r\n",
        reason, actions[kind], until_ms - now_ms);
}
