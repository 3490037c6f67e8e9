/* wire.c -- a client's connection to a redis-server on loopback. */
#include "tests/real/replies/compare.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

bool wire_open(Wire *wire, const char *ip, uint16_t port)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
    struct timeval patience = {.tv_sec = 5}; /* a request is answered until then, or never */
    int one = 1;
    address.sin_addr.s_addr = inet_addr(ip);
    wire_close(wire);
    wire->socket = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0); /* no server inherits it */
    if (connect(wire->socket, (struct sockaddr *)&address, sizeof(address)) != 0) {
        wire_close(wire);
        return false;
    }
    setsockopt(wire->socket, IPPROTO_TCP, TCP_NODELAY, &one, sizeof(one));
    setsockopt(wire->socket, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof(patience));
    return true;
}

void wire_close(Wire *wire)
{
    if (wire->socket >= 0) close(wire->socket);
    wire->socket = -1;
    text_deinit(&wire->input);
}

static bool send_all(int socket, const Text *bytes)
{
    for (uint32_t sent = 0; sent < bytes->size;) {
        ssize_t size = send(socket, bytes->chars + sent, bytes->size - sent, MSG_NOSIGNAL);
        if (size <= 0) return false;
        sent += (uint32_t)size;
    }
    return true;
}

/* One whole reply from what has come; RESP_MORE when it is not all there. */
static RespStatus take_reply(Wire *wire, Text *reply)
{
    RespValues values = {0};
    Error err;
    uint32_t used;
    Slice bytes = {text_chars(&wire->input), wire->input.size};
    RespStatus status = resp_read(bytes, &values, &used, &err, NULL);
    array_deinit(NULL, &values);
    if (status != RESP_DONE) return status;
    text_append_bytes(reply, bytes.chars, used);
    memmove(wire->input.chars, wire->input.chars + used, wire->input.size - used);
    wire->input.size -= used;
    return RESP_DONE;
}

bool wire_send(Wire *wire, const Slices *words)
{
    Text request = {0};
    if (wire->socket < 0) return false;
    resp_request(&request, words->items, words->count);
    bool sent = send_all(wire->socket, &request);
    text_deinit(&request);
    return sent;
}

static bool receive(Wire *wire, int flags)
{
    char piece[16384];
    ssize_t size = recv(wire->socket, piece, sizeof(piece), flags);
    if (size > 0) text_append_bytes(&wire->input, piece, (uint32_t)size);
    return size > 0 || (size < 0 && (flags & MSG_DONTWAIT) && errno == EAGAIN);
}

/* Something comes within two milliseconds. */
static bool more_comes(const Wire *wire)
{
    struct pollfd socket = {.fd = wire->socket, .events = POLLIN};
    return poll(&socket, 1, 2) > 0;
}

/* A long reply is read from its beginning each time: so a quarter more must be there, if it comes soon. */
bool wire_take(Wire *wire, Text *reply)
{
    text_clear(reply);
    for (;;) {
        RespStatus status = wire->input.size > 0 ? take_reply(wire, reply) : RESP_MORE;
        if (status != RESP_MORE) return status == RESP_DONE;
        uint32_t wanted = wire->input.size + wire->input.size / 4;
        do {
            if (!receive(wire, 0)) return false;
        } while (wire->input.size < wanted && more_comes(wire));
    }
}

bool wire_ask(Wire *wire, const Slices *words, Text *reply)
{
    text_clear(reply);
    return wire_send(wire, words) && wire_take(wire, reply);
}

bool wire_glance(Wire *wire, Text *reply)
{
    bool open = wire->socket >= 0 && receive(wire, MSG_DONTWAIT);
    text_clear(reply);
    text_append_bytes(reply, text_chars(&wire->input), wire->input.size);
    return open || wire->input.size > 0;
}
