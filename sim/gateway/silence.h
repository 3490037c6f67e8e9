/* silence.h -- This function makes a listening socket ignore connection attempts, to imitate a firewall or a machine
 * without power. It is separate because it depends on the operating system. */
#ifndef GATEWAY_SILENCE_H
#define GATEWAY_SILENCE_H

/* Makes a listening socket ignore connection attempts, or accept them again. On Linux a socket filter drops the SYNs.
 * Elsewhere, or if the filter needs privileges, connections are accepted but get no replies. */
void silence_set(int listener, bool is_silent);

#endif
