/* acl_slotscope.h -- SLOTSCOPE as ACL rules see it. The gateway answers that command (sim/gateway/control.h), so it is
 * not in the table of commands. */
#ifndef SERVER_ACL_SLOTSCOPE_H
#define SERVER_ACL_SLOTSCOPE_H

#include "sim/commands/command.h"

extern const CommandRow acl_slotscope_row;

/* Whether the name in a rule is "slotscope", or one of its verbs as in "slotscope|kill". */
bool acl_names_slotscope(Slice name);

#endif
