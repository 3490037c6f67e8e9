/* acl_denial.c -- the text of a permission error since Redis 7.2 (acl.h). */
#include "sim/server/acl/acl.h"

void acl_append_denial(Text *out, const AclUser *user, const CommandRow *row, AclVerdict verdict,
                       const Slice *object)
{
    const char *kind = verdict == ACL_KEY ? "key" : "channel";
    if (verdict == ACL_DATABASE && !object) {
        text_append(out, "No permissions to access database");
        return;
    }
    if (verdict != ACL_COMMAND && !object) {
        text_append(out, "No permissions to access a %s", kind);
        return;
    }
    text_append(out, "User %.*s has no permissions to ", (int)user->name.size, user->name.chars);
    if (verdict == ACL_COMMAND) text_append(out, "run the '%s' command", row->name);
    else if (verdict == ACL_DATABASE)
        text_append(out, "access database %.*s", (int)object->size, object->chars);
    else text_append(out, "access the '%.*s' %s", (int)object->size, object->chars, kind);
}
