/* policy.c -- the table of habits (policies.def), looked up. */
#include "sim/client/policy.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"

#include <string.h>

static const Policy policies[POLICY_COUNT] = {
#define POLICY(ID, word, ...) [POLICY_##ID] = {.name = word, __VA_ARGS__},
#define HABIT(...)
#include "sim/client/policies.def"
#undef POLICY
#undef HABIT
};

static const Habit habits[] = {
#define POLICY(...)
#define HABIT(ID, TROUBLE, times, wait, map, next)                                                 \
    {POLICY_##ID, TROUBLE_##TROUBLE, times, wait, HABIT_##map, NEXT_##next},
#include "sim/client/policies.def"
#undef POLICY
#undef HABIT
};

const Policy *policy_of(PolicyId id)
{
    SIM_ASSERT(id < POLICY_COUNT);
    return &policies[id];
}

bool policy_named(const char *name, PolicyId *id)
{
    for (uint32_t i = 0; i < POLICY_COUNT; i++) {
        if (strcmp(policies[i].name, name) != 0) continue;
        *id = (PolicyId)i;
        return true;
    }
    return false;
}

const Habit *policy_habit(PolicyId id, Trouble trouble, uint32_t times)
{
    for (uint32_t i = 0; i < ARRAY_LENGTH(habits); i++) {
        const Habit *habit = &habits[i];
        bool fits = habit->up_to == 0 || times <= habit->up_to;
        if (habit->policy == id && habit->trouble == trouble && fits) return habit;
    }
    return NULL;
}
