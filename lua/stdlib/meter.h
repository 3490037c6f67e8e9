/* meter.h -- A meter counts the work of C functions as steps, so that they cannot evade the step limits of scenarios
 * and of Redis scripts.
 *
 * A hook counts a call of a C function as one instruction, however long it takes. A metered function
 * also counts its arguments, its results, and the bytes of the strings among its arguments. A function
 * whose work is not in proportion to these must count the rest itself. */
#ifndef STDLIB_METER_H
#define STDLIB_METER_H

#include <lua.h>
#include <stdint.h>

typedef struct Meter {
    void (*charge)(lua_State *L, uint64_t steps); /* may raise a Lua error */
    uint32_t values_per_step, bytes_per_step;
} Meter;

/* Meters the C functions in the table on top. `meter` is borrowed for the life of the state. */
void meter_functions(lua_State *L, const Meter *meter);

#endif
