/* silence.h -- makes a listening socket ignore connection attempts, as a machine without power or a firewall does. */
#ifndef GATEWAY_SILENCE_H
#define GATEWAY_SILENCE_H

#include <stdbool.h>

/* On Linux a socket filter drops the SYNs, so the client's connect() waits. Elsewhere, or if the kernel requires
 * privileges for the filter, connections are accepted, and the simulated network keeps them silent. */
void silence_set(int listener, bool is_silent);

#endif
