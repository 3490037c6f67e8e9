/* address_space.h -- These functions measure the address space of this process, so that a memory limit can be set
 * relative to it, and allocate memory that is shared with child processes. */
#ifndef OS_ADDRESS_SPACE_H
#define OS_ADDRESS_SPACE_H

#include <stddef.h>

/* Returns the size of this process's address space as RLIMIT_AS counts it, rounded up to a MiB; 1 MiB if the system
 * does not enforce that limit. It lowers the limit briefly, so no other thread may allocate. */
size_t address_space_size(void);

/* Zeroed memory that this process shares with those that it forks later; NULL if there is none. */
void *address_space_share(size_t size);
void address_space_unshare(void *memory, size_t size);

#endif
