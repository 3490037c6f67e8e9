/* relay.c -- a port of loopback that passes everything on to the bus of a server. While this process is
 * stopped, nothing comes through, and nobody is told: as behind a firewall that drops packets. */
#include "tests/real/histories/real/real.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define PAIRS_MAX 100

typedef struct Pairs {
    struct pollfd ends[1 + 2 * PAIRS_MAX]; /* 0 listens; 1 and 2, 3 and 4, ... belong together */
    nfds_t count;
} Pairs;

static struct sockaddr_in place(uint16_t port)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    return address;
}

static void add_pair(Pairs *pairs, uint16_t bus)
{
    struct sockaddr_in address = place(bus);
    int in = accept(pairs->ends[0].fd, NULL, NULL), out = socket(AF_INET, SOCK_STREAM, 0);
    bool open = in >= 0 && pairs->count < 1 + 2 * PAIRS_MAX &&
                connect(out, (struct sockaddr *)&address, sizeof(address)) == 0;
    if (!open) {
        close(in);
        close(out);
        return;
    }
    pairs->ends[pairs->count++] = (struct pollfd){.fd = in, .events = POLLIN};
    pairs->ends[pairs->count++] = (struct pollfd){.fd = out, .events = POLLIN};
}

/* The last pair takes the place of this one. */
static void remove_pair(Pairs *pairs, nfds_t first)
{
    close(pairs->ends[first].fd);
    close(pairs->ends[first + 1].fd);
    pairs->count -= 2;
    pairs->ends[first] = pairs->ends[pairs->count];
    pairs->ends[first + 1] = pairs->ends[pairs->count + 1];
}

/* False: one end has closed. */
static bool pass_on(int from, int to)
{
    char bytes[65536];
    ssize_t size = recv(from, bytes, sizeof(bytes), 0);
    for (ssize_t sent = 0, now; sent < size; sent += now) {
        now = send(to, bytes + sent, (size_t)(size - sent), MSG_NOSIGNAL);
        if (now <= 0) return false;
    }
    return size > 0;
}

static void pass_all(int listener, uint16_t bus)
{
    Pairs pairs = {.ends = {{.fd = listener, .events = POLLIN}}, .count = 1};
    while (poll(pairs.ends, pairs.count, -1) > 0) {
        for (nfds_t i = pairs.count; i > 1;) {
            i -= 2; /* from the last pair on, because one that ends is replaced by the last */
            struct pollfd *pair = &pairs.ends[i];
            bool open = (!pair[0].revents || pass_on(pair[0].fd, pair[1].fd)) &&
                        (!pair[1].revents || pass_on(pair[1].fd, pair[0].fd));
            if (!open) remove_pair(&pairs, i);
        }
        if (pairs.ends[0].revents) add_pair(&pairs, bus);
    }
}

pid_t relay_start(uint16_t bus, uint16_t *port)
{
    struct sockaddr_in address = place(0);
    socklen_t size = sizeof(address);
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    bool listens = bind(listener, (struct sockaddr *)&address, size) == 0 &&
                   listen(listener, PAIRS_MAX) == 0 &&
                   getsockname(listener, (struct sockaddr *)&address, &size) == 0;
    *port = ntohs(address.sin_port);
    pid_t pid = listens ? fork() : -1;
    if (pid == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        pass_all(listener, bus);
        _exit(1);
    }
    close(listener);
    if (pid < 0) fprintf(stderr, "stories: no port for a relay\n");
    return pid;
}

void relay_stop(pid_t pid)
{
    if (pid <= 0) return;
    kill(pid, SIGKILL);
    waitpid(pid, NULL, 0);
}
