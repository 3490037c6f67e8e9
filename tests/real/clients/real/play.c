/* play.c -- a story for a real library: its servers are sockets on loopback (real.h). */
#include "tests/real/clients/real/real.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#define REST     (150 * SIM_MS) /* between two commands: what still happens belongs to the first */
#define PATIENCE (4 * SIM_SEC)
#define GREETING (20 * SIM_SEC) /* until a library that starts says it is ready */

typedef struct Socket {
    int fd;
    Session session;
    Text input;
} Socket;

typedef struct Play {
    Library *library;
    Servers servers;
    int listeners[HABIT_NODES]; /* -1: down */
    ARRAY_OF(Socket) sockets;
    Text said; /* by the library */
} Play;

static SimTime clock_now(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (SimTime)now.tv_sec * SIM_SEC + (SimTime)now.tv_nsec;
}

/* --- sockets --- */

/* Port 0: any that is free. */
static int listen_on(uint16_t *port)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(*port)};
    socklen_t size = sizeof(address);
    int one = 1, fd = socket(AF_INET, SOCK_STREAM, 0);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof(one));
    fcntl(fd, F_SETFD, FD_CLOEXEC); /* else the library would keep it open */
    bool bound = bind(fd, (struct sockaddr *)&address, size) == 0 && listen(fd, 16) == 0;
    if (!bound || getsockname(fd, (struct sockaddr *)&address, &size) != 0) {
        close(fd);
        return -1;
    }
    *port = ntohs(address.sin_port);
    return fd;
}

static void drop(Play *play, uint32_t i)
{
    close(play->sockets.items[i].fd);
    text_deinit(&play->sockets.items[i].input);
    array_remove(&play->sockets, i);
}

/* Nodes that are down have no sockets. */
static void follow_story(Play *play)
{
    for (uint32_t node = 0; node < HABIT_NODES; node++) {
        bool listens = play->listeners[node] >= 0;
        if (listens != play->servers.is_down[node]) continue;
        if (!listens) {
            play->listeners[node] = listen_on(&play->servers.ports[node]);
            continue;
        }
        close(play->listeners[node]);
        play->listeners[node] = -1;
        for (uint32_t i = play->sockets.count; i-- > 0;)
            if (play->sockets.items[i].session.node == node) drop(play, i);
    }
}

static void accept_on(Play *play, uint32_t node)
{
    int one = 1, fd = accept(play->listeners[node], NULL, NULL);
    if (fd < 0) return;
    setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof(one));
    array_push(NULL, &play->sockets, ((Socket){.fd = fd, .session = {.node = node}}));
}

/* Answers all whole requests; false: the connection ends. */
static bool answer(Play *play, Socket *from)
{
    char piece[16384];
    Slices words = {0};
    Text scratch = {0}, reply = {0};
    Error err;
    uint32_t used;
    bool open = true;
    ssize_t size = recv(from->fd, piece, sizeof(piece), 0);
    if (size <= 0) return false;
    text_append_bytes(&from->input, piece, (uint32_t)size);
    while (open && from->input.size > 0) {
        Slice bytes = {from->input.chars, from->input.size};
        if (resp_take_request(bytes, &words, &scratch, &used, &err, NULL) != RESP_DONE) break;
        open = words.count == 0 || servers_ask(&play->servers, &from->session, &words, clock_now(),
                                               &reply) != DEED_CLOSE;
        memmove(from->input.chars, from->input.chars + used, from->input.size - used);
        from->input.size -= used;
    }
    if (reply.size > 0) open = send(from->fd, reply.chars, reply.size, MSG_NOSIGNAL) > 0 && open;
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    text_deinit(&reply);
    return open;
}

/* --- one round --- */

/* Waits for something to happen, at most until then. */
static void turn(Play *play, SimTime until)
{
    struct pollfd polls[1 + HABIT_NODES + 200];
    uint32_t count = play->sockets.count < 200 ? play->sockets.count : 200;
    SimTime now = clock_now();
    char piece[4096];
    polls[0] = (struct pollfd){.fd = play->library->out, .events = POLLIN};
    for (uint32_t i = 0; i < HABIT_NODES; i++)
        polls[1 + i] = (struct pollfd){.fd = play->listeners[i], .events = POLLIN};
    for (uint32_t i = 0; i < count; i++)
        polls[1 + HABIT_NODES + i] =
            (struct pollfd){.fd = play->sockets.items[i].fd, .events = POLLIN};
    poll(polls, 1 + HABIT_NODES + count, until > now ? (int)((until - now) / SIM_MS) + 1 : 0);
    for (uint32_t i = count; i-- > 0;) {
        if (polls[1 + HABIT_NODES + i].revents == 0) continue;
        if (!answer(play, &play->sockets.items[i])) drop(play, i);
    }
    for (uint32_t i = 0; i < HABIT_NODES; i++)
        if (polls[1 + i].revents != 0) accept_on(play, i);
    if (polls[0].revents & POLLIN) {
        ssize_t size = read(play->library->out, piece, sizeof(piece));
        if (size > 0) text_append_bytes(&play->said, piece, (uint32_t)size);
    }
    follow_story(play);
}

/* --- the user --- */

/* The first line that is no news of redis-cli: "ok", "failed", or NULL when there is none yet. */
static const char *outcome(const Play *play)
{
    static const char *const failures[] = {"failed",   "Error",   "Could not",   "CROSSSLOT",
                                           "TRYAGAIN", "LOADING", "CLUSTERDOWN", "READONLY"};
    const char *line = text_chars(&play->said);
    while (strncmp(line, "-> Redirected", 13) == 0 && strchr(line, '\n'))
        line = strchr(line, '\n') + 1;
    if (!strchr(line, '\n')) return NULL;
    for (size_t i = 0; i < ARRAY_LENGTH(failures); i++)
        if (strncmp(line, failures[i], strlen(failures[i])) == 0) return "failed";
    return "ok";
}

/* Until the library has said something, or the time is over; then a rest. */
static const char *wait_for_library(Play *play, SimSpan patience, SimTime *ended)
{
    SimTime limit = clock_now() + patience;
    while (!outcome(play) && clock_now() < limit) turn(play, limit);
    *ended = clock_now();
    const char *result = outcome(play);
    while (clock_now() < *ended + REST) turn(play, *ended + REST);
    return result;
}

static void tell(Play *play, Text *transcript)
{
    SimTime ended;
    const char *command = NULL, *result = "ok";
    if (strcmp(play->library->name, "redis-cli") != 0) /* the others say when they are ready */
        result = wait_for_library(play, GREETING, &ended);
    else wait_for_library(play, 5 * REST, &ended);
    while (result && (command = servers_next_command(&play->servers, clock_now()))) {
        array_clear(&play->servers.lines);
        follow_story(play);
        text_clear(&play->said);
        library_say(play->library, command);
        result = wait_for_library(play, PATIENCE, &ended);
        servers_outcome(&play->servers, result ? result : "waits", ended);
    }
    text_append(transcript, "%s", text_chars(&play->servers.transcript));
}

bool real_play(Library *library, const Story *story, Text *transcript)
{
    uint16_t ports[HABIT_NODES] = {0};
    Play play = {.library = library};
    for (uint32_t i = 0; i < HABIT_NODES; i++) {
        play.listeners[i] = listen_on(&ports[i]);
        if (play.listeners[i] >= 0) continue;
        fprintf(stderr, "habits: no port of loopback is free: %s\n", strerror(errno));
        return false;
    }
    servers_open(&play.servers, story, ports);
    if (library_start(library, story, ports[0])) tell(&play, transcript);
    library_stop(library);
    for (uint32_t i = play.sockets.count; i-- > 0;) drop(&play, i);
    for (uint32_t i = 0; i < HABIT_NODES; i++)
        if (play.listeners[i] >= 0) close(play.listeners[i]);
    array_deinit(NULL, &play.sockets);
    text_deinit(&play.said);
    servers_close(&play.servers);
    return transcript->size > 0;
}
