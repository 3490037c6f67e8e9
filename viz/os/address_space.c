/* address_space.c -- see address_space.h. The size of the address space is measured by searching for the lowest
 * RLIMIT_AS under which a page can still be mapped. This needs neither /proc nor an interface of macOS. */
#define _DEFAULT_SOURCE 1 /* makes <sys/mman.h> define MAP_ANONYMOUS */
#include "viz/os/address_space.h"

#include <stdint.h>
#include <sys/mman.h>
#include <sys/resource.h>

#define STEP ((size_t)1 << 20)

/* Returns true if a page can still be mapped with the address space limited to `size`. If not, macOS refuses the limit
 * itself, and Linux refuses the mapping. */
static bool has_room_below(size_t size, const struct rlimit *original)
{
    if (size >= original->rlim_cur) return true;
    if (setrlimit(RLIMIT_AS, &(struct rlimit){size, original->rlim_max}) != 0) return false;
    void *page = mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    setrlimit(RLIMIT_AS, original);
    if (page == MAP_FAILED) return false;
    munmap(page, 1);
    return true;
}

void *address_space_share(size_t size)
{
    void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    return memory == MAP_FAILED ? NULL : memory;
}

void address_space_unshare(void *memory, size_t size)
{
    munmap(memory, size);
}

size_t address_space_size(void)
{
    struct rlimit original;
    size_t too_low = 0, enough = STEP;
    if (getrlimit(RLIMIT_AS, &original) != 0) return STEP;
    while (enough <= SIZE_MAX / 4 && !has_room_below(enough, &original)) {
        too_low = enough;
        enough *= 2;
    }
    while (enough - too_low > STEP) {
        size_t middle = too_low + (enough - too_low) / 2;
        if (has_room_below(middle, &original)) enough = middle;
        else too_low = middle;
    }
    return enough;
}
