/* meter.h -- A meter counts the work of C functions as *steps* (Lua instructions), so that they cannot evade the
 * instruction limits of scenarios and of Redis scripts.
 *
 * A hook counts a call of a C function as one instruction, however long it takes. A metered function
 * also counts its arguments, its results, and the bytes of the strings among its arguments. A function
 * whose work is not in proportion to these must count the rest itself. */
#ifndef STDLIB_METER_H
#define STDLIB_METER_H

#include <lua.h>
#include <stdint.h>

typedef struct Meter {
    /* Counts `steps` Lua instructions against the script's limit; may raise a Lua error. */
    void (*charge)(lua_State *L, uint64_t steps);
    uint32_t values_per_step, bytes_per_step;
} Meter;

/* Wraps each C function in the table on top of the stack, so that its work is counted. `meter` must outlive `L`. */
void meter_functions(lua_State *L, const Meter *meter);

#endif
