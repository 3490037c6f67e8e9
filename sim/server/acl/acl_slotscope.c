/* acl_slotscope.c -- lets ACL rules name the SLOTSCOPE command, which is not in the table of commands. */
#include "sim/server/acl/acl_slotscope.h"

const CommandRow acl_slotscope_row = {
    .name = "slotscope", .arity = -2, .flags = CF_ADMIN, .group = "server", .categories = ""};

bool acl_names_slotscope(Slice name)
{
    uint32_t size = (uint32_t)strlen(acl_slotscope_row.name);
    if (name.size > size && name.chars[size] == '|') name.size = size;
    return slice_is(name, acl_slotscope_row.name);
}
