/* free_ports.c -- see free_ports.h. */
#include "sim/gateway/free_ports.h"

#include "sim/base/array.h"
#include "sim/base/text/ip.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>
#include <uv.h>

/* A port is reserved by a bound socket that does not listen. On BSD systems, such a TCP socket would discard connection
 * attempts, which a dead node must refuse. So only Linux uses TCP for it, and other systems use UDP. */
#ifdef __linux__
#define RESERVATION_TYPE SOCK_STREAM
#else
#define RESERVATION_TYPE SOCK_DGRAM
#endif

typedef struct Reservation {
    int socket;
    uint16_t port;
} Reservation;

struct FreePorts {
    uint32_t ip;
    uint32_t next; /* the next port to try, as an offset from FREE_PORT_FIRST */
    ARRAY_OF(Reservation) reserved;
};

FreePorts *free_ports_create(uint32_t ip)
{
    FreePorts *ports = mem_alloc(NULL, sizeof(*ports));
    ports->ip = ip;
    ports->next = (uint32_t)((uv_hrtime() / 1000 + (uint64_t)getpid() * 997) % FREE_PORT_COUNT);
    return ports;
}

void free_ports_destroy(FreePorts *ports)
{
    if (!ports) return;
    for (uint32_t i = 0; i < ports->reserved.count; i++) close(ports->reserved.items[i].socket);
    array_deinit(NULL, &ports->reserved);
    mem_free(NULL, ports, sizeof(*ports));
}

/* Binds without SO_REUSEADDR, which fails if any socket has the port. Returns the socket, or a negative errno. */
static int bind_exclusively(int type, uint32_t ip, uint16_t port)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
    address.sin_addr.s_addr = htonl(ip);
    int bound = socket(AF_INET, type, 0);
    if (bound < 0) return -errno;
    fcntl(bound, F_SETFD, FD_CLOEXEC);
    if (bind(bound, (const struct sockaddr *)&address, sizeof(address)) == 0) return bound;
    int failure = errno;
    close(bound);
    return -failure;
}

static int reserve(uint32_t ip, uint16_t port)
{
    int reservation = bind_exclusively(RESERVATION_TYPE, ip, port);
#ifndef __linux__
    int probe = reservation < 0 ? reservation : bind_exclusively(SOCK_STREAM, ip, port);
    if (reservation >= 0) close(probe < 0 ? reservation : probe);
    if (probe < 0) return probe;
#endif
    return reservation;
}

static bool reserve_next(FreePorts *ports, Error *err)
{
    int result = -EADDRINUSE;
    for (uint32_t tries = 0; tries < FREE_PORT_COUNT && result == -EADDRINUSE; tries++) {
        uint16_t port = (uint16_t)(FREE_PORT_FIRST + ports->next++ % FREE_PORT_COUNT);
        result = reserve(ports->ip, port);
        if (result >= 0) array_push(NULL, &ports->reserved, ((Reservation){result, port}));
    }
    IpText ip = ip_v4_text(ports->ip);
    return result >= 0 ||
           error_set(err, "no port of %s from %u to %u can be opened: %s", ip.chars,
                     FREE_PORT_FIRST, FREE_PORT_FIRST + FREE_PORT_COUNT - 1, strerror(-result));
}

uint16_t free_ports_get(FreePorts *ports, uint32_t number, Error *err)
{
    while (ports->reserved.count < number)
        if (!reserve_next(ports, err)) return 0;
    return ports->reserved.items[number - 1].port;
}

static void set_reuse(const FreePorts *ports, uint16_t port, int reuse)
{
    for (uint32_t i = 0; ports && i < ports->reserved.count; i++) {
        const Reservation *each = &ports->reserved.items[i];
        if (each->port == port)
            setsockopt(each->socket, SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof(reuse));
    }
}

void free_ports_unlock(const FreePorts *ports, uint16_t port)
{
    set_reuse(ports, port, 1);
}

void free_ports_lock(const FreePorts *ports, uint16_t port)
{
    set_reuse(ports, port, 0);
}
