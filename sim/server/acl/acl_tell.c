/* acl_tell.c -- what a user may run, as ACL LIST tells it (acl.h; redis-server 7.0:
 * ACLDescribeSelectorCommandRules).
 *
 * redis-server does not keep the rules that it was given. It looks at what the user may run, names the
 * categories that come nearest, and then the single commands that are left. */
#include "sim/commands/command_about.h"
#include "sim/server/acl/acl.h"
#include "sim/server/acl/acl_slotscope.h"

#include <string.h>

#define ROWS_MAX 1024

typedef struct Permits {
    const CommandRow *rows[ROWS_MAX]; /* every container is followed by its sub-commands */
    bool wanted[ROWS_MAX];            /* what the user may run */
    bool told[ROWS_MAX];              /* what the rules told so far allow */
    bool open[ROWS_MAX];              /* as the user, without the categories that are told */
    uint32_t count;
} Permits;

static void add_row(Permits *permits, const AclUser *user, const CommandRow *row)
{
    SIM_ASSERT(permits->count < ROWS_MAX);
    uint32_t i = permits->count++;
    permits->rows[i] = row;
    permits->wanted[i] = permits->open[i] = acl_allows_command(user, row, NULL, 0);
    permits->told[i] = user->all_commands;
}

static void list_rows(Permits *permits, const AclUser *user)
{
    for (uint32_t i = 0; i < command_count(); i++) {
        const CommandRow *row = command_at(i);
        add_row(permits, user, row);
        for (uint32_t k = 0; command_sub(row, k); k++) add_row(permits, user, command_sub(row, k));
    }
    for (uint32_t i = 0; i < user->rules.count; i++) {
        if (!acl_names_slotscope(blob_slice(user->rules.items[i].name))) continue;
        add_row(permits, user, &acl_slotscope_row);
        return;
    }
}

/* The category that has the fewest commands of the other kind, and more of this one. */
static const char *best_category(const Permits *permits, bool adds, const uint64_t *told)
{
    const char *best = NULL, *category;
    uint32_t least = UINT32_MAX, most = 0;
    for (uint32_t c = 0; (category = command_category(c)) != NULL; c++) {
        uint32_t same = 0, other = 0;
        if (*told >> c & 1) continue;
        for (uint32_t i = 0; i < permits->count; i++) {
            if (!command_in_category(permits->rows[i], category)) continue;
            if (permits->open[i] == adds) same++;
            else other++;
        }
        if (same <= other || other > least || (other == least && same <= most)) continue;
        best = category;
        least = other;
        most = same;
    }
    return best;
}

static void tell_categories(Permits *permits, bool adds, Text *out)
{
    uint64_t told = 0;
    const char *category;
    while ((category = best_category(permits, adds, &told)) != NULL) {
        text_append(out, " %s@%s", adds ? "+" : "-", category);
        for (uint32_t c = 0; command_category(c); c++) {
            if (strcmp(command_category(c), category) == 0) told |= (uint64_t)1 << c;
        }
        for (uint32_t i = 0; i < permits->count; i++) {
            if (!command_in_category(permits->rows[i], category)) continue;
            permits->told[i] = adds;
            permits->open[i] = !adds;
        }
    }
}

/* "+select|0": this first argument is allowed, the command is not. */
static void tell_arguments(const AclUser *user, const CommandRow *row, Text *out)
{
    size_t size = strlen(row->name);
    for (uint32_t i = 0; i < user->rules.count; i++) {
        const Blob *name = &user->rules.items[i].name;
        bool is_part = name->size > size && name->chars[size] == '|';
        if (is_part && memcmp(name->chars, row->name, size) == 0)
            text_append(out, " +%.*s", (int)name->size, name->chars);
    }
}

/* Simplified: in the order of their names; redis-server's order is that of a hash table. */
static void tell_commands(Permits *permits, const AclUser *user, Text *out)
{
    for (uint32_t i = 0; i < permits->count; i++) {
        const CommandRow *row = permits->rows[i];
        bool wanted = permits->wanted[i];
        if (wanted != permits->told[i]) {
            text_append(out, " %s%s", wanted ? "+" : "-", row->name);
            for (uint32_t k = 0; command_sub(row, k); k++) permits->told[i + 1 + k] = wanted;
        }
        if (!wanted && !command_sub(row, 0)) tell_arguments(user, row, out);
    }
}

/* Redis 7.0 derives the shortest rules from the permissions; later versions list the rules as given. */
void acl_describe_rules(const AclUser *user, Text *out)
{
    text_append(out, user->all_commands ? "+@all" : "-@all");
    if (user->version != FAMILY_REDIS_7) {
        for (uint32_t i = 0; i < user->rules.count; i++) {
            const AclRule *rule = &user->rules.items[i];
            text_append(out, " %c%.*s", rule->allows ? '+' : '-', (int)rule->name.size,
                        rule->name.chars);
        }
        return;
    }
    Permits permits = {.count = 0};
    list_rows(&permits, user);
    tell_categories(&permits, !user->all_commands, out);
    tell_commands(&permits, user, out);
}
