/* address_space.h -- how much address space this process uses. */
#ifndef OS_ADDRESS_SPACE_H
#define OS_ADDRESS_SPACE_H

#include <stddef.h>

/* The size as RLIMIT_AS counts it, rounded up to a MiB. It lowers that limit briefly, so no other thread may allocate.
 * Where the system does not enforce the limit, the result is 1 MiB. */
size_t address_space_size(void);

#endif
