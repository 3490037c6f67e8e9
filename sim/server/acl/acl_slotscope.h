/* acl_slotscope.h -- These declarations let ACL rules name the SLOTSCOPE command. The gateway answers that command
 * (sim/gateway/control.h), so it has no row in the table of commands. */
#ifndef SERVER_ACL_SLOTSCOPE_H
#define SERVER_ACL_SLOTSCOPE_H

#include "sim/commands/command.h"

extern const CommandRow acl_slotscope_row;

/* Returns true if an ACL rule names the SLOTSCOPE command, or one of its subcommands as in "slotscope|kill". */
bool acl_names_slotscope(Slice name);

#endif
