/* describe.c -- the sentences that several parts of the migration figure add to its description; see parts.h. */
#include "sim/base/text/count.h"
#include "viz/figures/input/describe.h"
#include "viz/figures/migration/parts.h"

#include <stdio.h>

const char *migration_name(const MigrationScene *scene, Side side)
{
    return describe_host(scene->input->model, scene->migration.hosts[side]);
}

void migration_describe_roles(const MigrationScene *scene)
{
    const Migration *migration = &scene->migration;
    Description *description = &scene->diagram->description;
    const char *owner = migration->owner == HOST_NONE
                            ? "No node"
                            : describe_host(scene->input->model, migration->owner);
    description_add_text(description, TOPIC_OVERVIEW,
                         "The source of the migration is %s, and its target is %s.",
                         migration_name(scene, SIDE_SOURCE), migration_name(scene, SIDE_TARGET));
    if (migration->slot_count == 1)
        description_add_text(description, TOPIC_NODES, "%s owns slot %u.", owner, migration->slot);
    else
        description_add_text(description, TOPIC_NODES, "%s owns the %s slots of the migration.",
                             owner, count_text(migration->slot_count).chars);
}

void migration_describe_key(const MigrationScene *scene, KeyLook look, const char *keys)
{
    const char *verb = look.state == KEY_MISSED    ? "lacks"
                       : look.state == KEY_LOST    ? "has lost"
                       : look.state == KEY_AT_RISK ? "may have lost"
                                                   : "stores";
    char text[2 * OBJECT_TEXT_SIZE + 16];
    if (look.state == KEY_ABSENT || !keys[0]) return;
    snprintf(text, sizeof(text), "%s%s%s", keys, look.value ? " with the value " : "",
             look.value ? look.value : "");
    description_add(&scene->diagram->description,
                    (Statement){TOPIC_KEYS, describe_host(scene->input->model, look.host), verb,
                                .object = text});
}

void migration_describe_exchange(const MigrationScene *scene, const Exchange *exchange)
{
    Description *description = &scene->diagram->description;
    const char *client = describe_host(scene->input->model, exchange->client);
    const char *node = describe_host(scene->input->model, exchange->node);
    description_add_message(description,
                            (MessageStatement){2 * exchange->sent, MESSAGE_SENDS, client, node,
                                               .text = exchange->request});
    if (exchange->has_reply)
        description_add_message(description,
                                (MessageStatement){2 * exchange->ended + 1, MESSAGE_REPLIES, node,
                                                   client, .text = exchange->reply});
}

void migration_describe_across(const MigrationScene *scene, Side from, PillLook look,
                               const char *tail)
{
    char verb[32];
    snprintf(verb, sizeof(verb), "sends \"%s\" to", look.text);
    description_add(&scene->diagram->description,
                    (Statement){TOPIC_RESULT, migration_name(scene, from), verb,
                                .object = migration_name(scene, from == SIDE_SOURCE), .tail = tail,
                                .message = look.message});
}
