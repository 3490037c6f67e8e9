/* listener.c -- see listener.h. */
#include "tests/support/listener.h"

#include "sim/world/external/gate.h"

#include <string.h>

#define PORT 50001

Listener listener_open(Fixture *fixture, HostId host)
{
    sim_gate_listen(fixture->sim, true);
    Command open = {.kind = CMD_GATE_OPEN, .host = host, .u.number = PORT};
    return (Listener){.fixture = fixture, .conn = fixture_submit(fixture, &open)};
}

void listener_close(Listener *listener)
{
    text_deinit(&listener->heard);
}

void listener_say(Listener *listener, const char *line)
{
    Text bytes = {0};
    text_append(&bytes, "%s\r\n", line);
    Command send = {.kind = CMD_GATE_SEND, .host = HOST_NONE, .u.number = listener->conn};
    send.text = (Slice){text_chars(&bytes), bytes.size};
    fixture_submit(listener->fixture, &send);
    text_deinit(&bytes);
}

/* "*3" and "$5" only count what follows. */
static bool is_count(const char *line, size_t size)
{
    return strchr("*$>", *line) && size > 1 && strspn(line + 1, "0123456789") + 1 == size;
}

static void append_texts(Text *out, const char *bytes)
{
    while (*bytes) {
        size_t size = strcspn(bytes, "\r");
        if (!is_count(bytes, size))
            text_append(out, "%s%.*s", out->size ? " " : "", (int)size, bytes);
        bytes += size + 2;
    }
}

const char *listener_heard(Listener *listener)
{
    GateNews news;
    Text bytes = {0};
    fixture_run(listener->fixture, 10 * SIM_MS);
    while (sim_gate_next(listener->fixture->sim, &news)) {
        text_append_bytes(&bytes, news.bytes.size ? news.bytes.chars : "", news.bytes.size);
        listener->has_ended |= news.ended;
    }
    text_clear(&listener->heard);
    append_texts(&listener->heard, text_chars(&bytes));
    text_deinit(&bytes);
    return text_chars(&listener->heard);
}
