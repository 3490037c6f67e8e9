/* free_ports.c -- This file implements sim/gateway/free_ports.h. Node.js cannot bind a socket without listening, so a
 * port is only found to be free, and is not reserved while its node is down. */
#include "sim/gateway/free_ports.h"

#include "sim/base/array.h"
#include "sim/base/text/ip.h"
#include "viz/node/host.h"

#include <errno.h>
#include <string.h>

struct FreePorts {
    uint32_t ip;
    uint32_t next; /* the next port to try, as an offset from FREE_PORT_FIRST */
    ARRAY_OF(uint16_t) found;
};

FreePorts *free_ports_create(uint32_t ip)
{
    FreePorts *ports = mem_alloc(NULL, sizeof(*ports));
    *ports = (FreePorts){.ip = ip, .next = (uint32_t)js_pid() * 997U % FREE_PORT_COUNT};
    return ports;
}

void free_ports_destroy(FreePorts *ports)
{
    if (!ports) return;
    array_deinit(NULL, &ports->found);
    mem_free(NULL, ports, sizeof(*ports));
}

/* Windows refuses the ports that it has set aside with EACCES. */
static int find_next(FreePorts *ports)
{
    int result = -EADDRINUSE, listener = 0;
    for (uint32_t tries = 0;
         tries < FREE_PORT_COUNT && (result == -EADDRINUSE || result == -EACCES); tries++)
        result = js_listen(ports->ip, (int)(FREE_PORT_FIRST + ports->next++ % FREE_PORT_COUNT),
                           &listener);
    if (result > 0) js_end(listener, NODE_CLOSE);
    return result;
}

uint16_t free_ports_get(FreePorts *ports, uint32_t number, Error *err)
{
    while (ports->found.count < number) {
        int port = find_next(ports);
        if (port < 0) {
            error_set(err, "no port of %s can be opened: %s", ip_v4_text(ports->ip).chars,
                      strerror(-port));
            return 0;
        }
        array_push(NULL, &ports->found, (uint16_t)port);
    }
    return ports->found.items[number - 1];
}

void free_ports_unlock(const FreePorts *ports, uint16_t port)
{
    (void)ports, (void)port;
}

void free_ports_lock(const FreePorts *ports, uint16_t port)
{
    (void)ports, (void)port;
}
