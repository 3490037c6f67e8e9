/* control.c -- see control.h. */
#include "sim/gateway/control.h"

#include "sim/server/acl/acl_slotscope.h"

#define POLL_PERIOD (2 * SIM_MS) /* of a verb that takes time */

bool control_call(const Control *control, ControlCall *call, const Slices *words, Reply *reply)
{
    if (sim_now(control->sim) < call->next_poll) return false;
    if (!control->obey(control->state, words, &call->ticket, reply)) {
        call->next_poll = sim_now(control->sim) + POLL_PERIOD;
        return false;
    }
    *call = (ControlCall){0};
    return true;
}

bool control_read_login(const Slices *words, ControlLogin *login)
{
    const Slice *word = words->items;
    if (slice_is(word[0], "auth")) {
        if (words->count != 2 && words->count != 3) return false;
        bool names_user = words->count == 3;
        *login = (ControlLogin){names_user ? word[1] : slice_of("default"), word[words->count - 1],
                                names_user};
        return true;
    }
    for (uint32_t i = 2; i + 2 < words->count; i += 2) { /* the only other option is SETNAME name */
        if (!slice_is(word[i], "auth")) continue;
        *login = (ControlLogin){word[i + 1], word[i + 2], true};
        return true;
    }
    return false;
}

const AclUser *control_anonymous(const AclUsers *users)
{
    const AclUser *user = users ? acl_find(users, slice_of("default")) : NULL;
    return user && user->is_on && user->no_password ? user : NULL;
}

const AclUser *control_log_in(const AclUsers *users, const ControlLogin *login)
{
    const AclUser *user = users ? acl_find(users, login->user) : NULL;
    return user && acl_password_fits(user, login->password) ? user : NULL;
}

bool control_permits(const AclUser *user, const Slices *words, Reply *refusal)
{
    if (user && acl_allows_command(user, &acl_slotscope_row, words->items, words->count))
        return true;
    if (!refusal) return false;
    if (!user) reply_error(refusal, "NOAUTH Authentication required.");
    else
        reply_error(refusal,
                    "NOPERM User %.*s has no permissions to run the 'slotscope' command; it needs "
                    "+slotscope or +@admin",
                    (int)user->name.size, user->name.chars);
    return false;
}
