/* bytecode.c -- see bytecode.h. Lua's API shows instructions only through lua_dump, whose format and opcodes are the
 * same in all releases of 5.4 (ldump.c, lopcodes.h). */
#include "lua/host/bytecode.h"

#include <stdint.h>
#include <string.h>

#define DUMP_MAX    4096 /* bytes; a longer Lua function is assumed to have side effects */
#define HEADER_SIZE (15 + sizeof(lua_Integer) + sizeof(lua_Number))
#define OPCODE_MASK 0x7Fu

enum { OP_SETUPVAL = 10, OP_SETTABUP = 15, OP_SETTABLE, OP_SETI, OP_SETFIELD };

typedef struct Dump {
    uint8_t bytes[DUMP_MAX];
    size_t size, position;
} Dump;

static int append(lua_State *L, const void *bytes, size_t size, void *context)
{
    (void)L;
    Dump *dump = context;
    if (size > DUMP_MAX - dump->size) return 1;
    memcpy(dump->bytes + dump->size, bytes, size);
    dump->size += size;
    return 0;
}

/* Reads a variable-length integer: 7 bits per byte, most significant first; the last byte has its high bit set. */
static bool read_size(Dump *dump, size_t *size)
{
    for (*size = 0; dump->position < dump->size;) {
        uint8_t byte = dump->bytes[dump->position++];
        *size = *size << 7 | (byte & 0x7Fu);
        if (byte & 0x80) return true;
    }
    return false;
}

/* Moves to the first instruction of the dumped Lua function, and sets *count to the number of its instructions. */
static bool find_code(Dump *dump, size_t *count)
{
    /* A dump's first bytes: signature, version 5.4, and format 0 (the string's NUL). */
    static const char start[] = LUA_SIGNATURE "\x54";
    size_t source, first_line, last_line;
    if (dump->size < HEADER_SIZE || memcmp(dump->bytes, start, sizeof(start)) != 0) return false;
    dump->position = HEADER_SIZE + 1; /* skips the number of upvalues */
    if (!read_size(dump, &source) || source != 0) return false;
    if (!read_size(dump, &first_line) || !read_size(dump, &last_line)) return false;
    dump->position += 3; /* skips the parameter count, the vararg flag and the stack size */
    return read_size(dump, count) && *count <= (dump->size - dump->position) / sizeof(uint32_t);
}

bool bytecode_may_assign(lua_State *L)
{
    Dump dump;
    size_t count;
    dump.size = 0;
    lua_dump(L, append, &dump, true); /* a truncated dump is fine: the instructions come first */
    if (!find_code(&dump, &count)) return true;
    for (size_t i = 0; i < count; i++) {
        uint32_t instruction;
        memcpy(&instruction, dump.bytes + dump.position + i * sizeof(instruction),
               sizeof(instruction));
        uint32_t opcode = instruction & OPCODE_MASK;
        if (opcode == OP_SETUPVAL || (opcode >= OP_SETTABUP && opcode <= OP_SETFIELD)) return true;
    }
    return false;
}
