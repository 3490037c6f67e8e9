/* silence.h -- This function makes a listening socket ignore connection attempts, to imitate a firewall or a machine
 * without power. It is separate because it depends on the operating system. */
#ifndef GATEWAY_SILENCE_H
#define GATEWAY_SILENCE_H

#include <stdbool.h>

/* On Linux a socket filter drops the SYNs, so the client's connect() waits. Elsewhere, or if the kernel requires
 * privileges for the filter, connections are accepted, and the simulated network keeps them silent. */
void silence_set(int listener, bool is_silent);

#endif
