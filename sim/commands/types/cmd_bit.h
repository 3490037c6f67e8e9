/* cmd_bit.h -- These helpers address the bits of a string. They are shared by the commands on single bits (cmd_bit.c)
 * and by BITFIELD (cmd_bitfield.c). */
#ifndef COMMANDS_CMD_BIT_H
#define COMMANDS_CMD_BIT_H

#include "sim/commands/command.h"

/* Parses a bit offset; false after an error reply. If `width` is not 0, BITFIELD's "#3" is accepted as 3 * width. */
bool bit_read_offset(Cmd *cmd, Slice text, uint32_t width, uint64_t *offset);
/* Returns the key's string, created or extended to contain bit `last`, or NULL after a WRONGTYPE reply. */
Blob *bit_need(Cmd *cmd, Slice name, uint64_t last, bool *grown);
bool bit_at(Slice bytes, uint64_t bit); /* returns 0 beyond the end of the string */
void bit_put(Blob *blob, uint64_t bit, bool on);

void cmd_bitfield(Cmd *cmd); /* implements BITFIELD and BITFIELD_RO */

#endif
