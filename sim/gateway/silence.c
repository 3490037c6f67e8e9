/* silence.c -- see silence.h. */
#if defined(__linux__)
#define _DEFAULT_SOURCE /* makes glibc declare SO_ATTACH_FILTER */
#endif

#include "sim/gateway/silence.h"

#include <stdint.h>
#include <sys/socket.h>

#if defined(__linux__) && defined(SO_ATTACH_FILTER)

/* These structs repeat those of <linux/filter.h>, because systems with musl may lack that header. */
typedef struct FilterInstruction {
    uint16_t code;
    uint8_t jump_true, jump_false;
    uint32_t operand;
} FilterInstruction;

typedef struct FilterProgram {
    unsigned short count;
    const FilterInstruction *instructions;
} FilterProgram;

#define FILTER_RETURN 0x06 /* BPF_RET | BPF_K: keep `operand` bytes of the packet */

void silence_set(int listener, bool is_silent)
{
    static const FilterInstruction drop = {.code = FILTER_RETURN, .operand = 0};
    const FilterProgram program = {1, &drop};
    (void)setsockopt(listener, SOL_SOCKET, is_silent ? SO_ATTACH_FILTER : SO_DETACH_FILTER,
                     &program, sizeof(program));
}

#else

void silence_set(int listener, bool is_silent)
{
    (void)listener, (void)is_silent;
}

#endif
