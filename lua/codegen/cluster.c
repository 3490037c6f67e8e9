/* cluster.c -- nodes that come into a run: cluster { ... } for many alike, node { ... } for one. */
#include "lua/codegen/like.h"

#include "sim/base/text/scan.h"
#include "sim/config/conffile.h"
#include "sim/config/ports.h"
#include "sim/world/form_plan.h"

#include <stdio.h>
#include <string.h>

#define WIDTH 100u

typedef struct Group {
    HostId first;
    uint32_t count, before; /* nodes before it */
    char base[24];          /* n1, n2: "n" */
    uint32_t number;        /* of its first name */
    bool is_numbered;       /* its names go on by one */
    Command add;            /* of the first node */
    Text conf;
    Command machine;
    bool has_machine;
    char profile[RULES_TEXT_SIZE]; /* of all of them; "" as the run has it */
    bool is_started;               /* the last of them */
    bool is_formed;
    Text plan; /* of CMD_FORM */
    LikeNodes nodes;
    bool is_like;      /* it starts as a real cluster is */
    bool nodes_differ; /* in directives or profile; only such a cluster can say that */
    Text node_options; /* the entries of all its nodes */
    uint32_t zone_count;
    uint32_t row;        /* where the present line of options begins */
    uint32_t replicas;   /* of each primary */
    bool shares_address; /* one IP, ports that go on by one */
} Group;

/* --- which nodes belong together --- */

static void read_name(Group *group, const char *name)
{
    size_t size = strlen(name), digits = 0;
    while (digits < size && digits < 6 && name[size - digits - 1] >= '0' &&
           name[size - digits - 1] <= '9')
        digits++;
    group->is_numbered = digits > 0 && digits < size && name[size - digits] != '0';
    memcpy(group->base, name, size - digits);
    group->number = (uint32_t)scan_number_at(slice_of(name + size - digits), 0, UINT32_MAX);
}

/* Can cluster { } give this name to the next node? */
static bool is_next(const Group *group, const Command *add, const Text *conf)
{
    char name[48];
    snprintf(name, sizeof(name), "%s%u", group->base, group->number + group->count);
    bool by_rule = group->number == 1 || group->number == group->before + 1;
    return group->is_numbered && by_rule && strcmp(name, add->u.add.name) == 0 &&
           (group->is_like || strcmp(text_chars(conf), text_chars(&group->conf)) == 0);
}

static bool take_host(Group *group, HostId host, const Command *add)
{
    Text conf = {0};
    if (group->is_like) like_read_conf(add->text, &conf, NULL);
    else text_append_bytes(&conf, add->text.chars, add->text.size);
    if (group->count == 0) {
        group->first = host;
        group->add = *add;
        group->conf = conf;
        read_name(group, add->u.add.name);
    } else {
        bool fits = is_next(group, add, &conf);
        if (fits && strcmp(text_chars(&conf), text_chars(&group->conf)) != 0)
            group->nodes_differ = true;
        text_deinit(&conf);
        if (!fits) return false;
    }
    LikeNode node = {.host = host,
                     .addr = {.ip = add->u.add.ip,
                              .port = add->u.add.port,
                              .bus_port = add->u.add.bus_port,
                              .name = add->u.add.ip_name}};
    memcpy(node.zone.name, add->u.add.zone, sizeof(node.zone.name));
    if (group->is_like) like_read_conf(add->text, NULL, &node);
    array_push(NULL, &group->nodes, node);
    group->count++;
    return true;
}

static bool take_machine(Group *group, const Command *command)
{
    if (command->host != group->first + group->count - 1) return false;
    if (group->count > 1)
        return group->has_machine && memcmp(&command->u.machine, &group->machine.u.machine,
                                            sizeof(command->u.machine)) == 0;
    group->machine = *command;
    group->has_machine = true;
    return true;
}

/* The rules that the node which command `index` adds gets before it starts; "" none of its own. */
static void read_profile(const ScriptWriter *writer, uint32_t index, char profile[RULES_TEXT_SIZE])
{
    Command command;
    Text texts = {0};
    HostId host = (HostId)writer->recording.outcomes.items[index].given;
    profile[0] = '\0';
    for (uint32_t i = index + 1; i < writer->recording.outcomes.count; i++) {
        recording_command(&writer->recording, i, &command, &texts);
        if (command.host != host || (command.kind != CMD_MACHINE && command.kind != CMD_RULES))
            break;
        if (command.kind == CMD_RULES)
            snprintf(profile, RULES_TEXT_SIZE, "%.*s", (int)command.text.size, command.text.chars);
    }
    text_deinit(&texts);
}

static bool take_profile(const ScriptWriter *writer, uint32_t index, Group *group)
{
    char profile[RULES_TEXT_SIZE];
    read_profile(writer, index, profile);
    if (group->count == 0) memcpy(group->profile, profile, sizeof(profile));
    bool is_same = strcmp(profile, group->profile) == 0;
    if (!is_same && group->is_like) group->nodes_differ = true;
    return is_same || group->is_like;
}

static void take_node_options(const ScriptWriter *writer, uint32_t index, Group *group,
                              const Command *add)
{
    char profile[RULES_TEXT_SIZE];
    Text conf = {0}, *out = &group->node_options;
    read_profile(writer, index, profile);
    like_read_conf(add->text, &conf, NULL);
    if (conf.size > 0 && conf.chars[conf.size - 1] == '\n')
        text_cut(&conf, conf.size - 1); /* lua/api adds it */
    text_append(out, "\n    ");
    quote_lua_key(out, slice_of(add->u.add.name));
    text_append(out, " = { conf = ");
    quote_lua(out, (Slice){text_chars(&conf), conf.size});
    if (profile[0] != '\0') text_append(out, ", profile = ");
    if (profile[0] != '\0') quote_lua(out, slice_of(profile));
    text_append(out, " },");
    text_deinit(&conf);
}

/* Takes one more command into the group; false when it ends before. */
static bool take(const ScriptWriter *writer, uint32_t index, Group *group, const Command *command)
{
    CommandKind kind = command->kind;
    bool is_for_last = command->host == group->first + group->count - 1;
    if (kind == CMD_MACHINE) return take_machine(group, command);
    if (kind == CMD_RULES) return !group->is_started && is_for_last;
    if (kind == CMD_START) {
        group->is_started = is_for_last;
        return is_for_last;
    }
    if (kind == CMD_FORM) {
        text_append_bytes(&group->plan, command->text.chars, command->text.size);
        group->is_formed = true;
        return true;
    }
    if (kind != CMD_HOST_ADD || !take_profile(writer, index, group)) return false;
    group->is_started = false;
    if (!take_host(group, (HostId)writer->recording.outcomes.items[index].given, command))
        return false;
    if (group->is_like) take_node_options(writer, index, group, command);
    return true;
}

static void collect(ScriptWriter *writer, uint32_t index, Group *group)
{
    Command command;
    Text texts = {0};
    SimTime time = 0;
    for (uint32_t i = index; i < writer->recording.outcomes.count && !group->is_formed; i++) {
        recording_command(&writer->recording, i, &command, &texts);
        if (i == index) time = command.time;
        if (command.time != time || !take(writer, i, group, &command)) break;
        writer->recording.outcomes.items[i].is_told = true;
    }
    text_deinit(&texts);
}

/* --- options --- */

/* ", " or a new line, before the next option. */
static void next_option(ScriptWriter *writer, Group *group)
{
    char last = writer->text.chars[writer->text.size - 1];
    if (last != '{') text_append(&writer->text, ",");
    if (writer->text.size - group->row > WIDTH) {
        text_append(&writer->text, "\n ");
        group->row = writer->text.size;
    }
    text_append(&writer->text, " ");
}

/* The directives of a redis.conf as options, when each line is a plain one and they stand in the order of
 * the names; false: it has to be given as a text. */
static bool append_directives(ScriptWriter *writer, Group *group, bool only_look)
{
    char before[64] = "", name[64], value[128];
    for (const char *at = text_chars(&group->conf); *at != '\0'; at += strcspn(at, "\n") + 1) {
        int size = 0;
        if (sscanf(at, "%63[a-z0-9-] %127[A-Za-z0-9_.-]%n", name, value, &size) != 2) return false;
        if (at[size] != '\n') return false;
        bool is_timeout = strcmp(name, "cluster-node-timeout") == 0;
        const char *key = is_timeout ? "node-timeout" : name;
        if (strcmp(before, key) >= 0 || strcmp(name, "port") == 0) return false;
        snprintf(before, sizeof(before), "%s", key);
        if (only_look) continue;
        next_option(writer, group);
        snprintf(name, sizeof(name), "%s", before);
        for (char *dash = name; (dash = strchr(dash, '-')) != NULL;) *dash = '_';
        quote_lua_key(&writer->text, slice_of(name));
        int64_t ms;
        text_append(&writer->text, " = ");
        if (is_timeout && slice_integer(slice_of(value), &ms) && ms > 0)
            line_span((SimSpan)ms * SIM_MS, &writer->text);
        else quote_lua(&writer->text, slice_of(value));
    }
    return true;
}

static void append_conf(ScriptWriter *writer, Group *group)
{
    Text *conf = &group->conf;
    if (group->nodes_differ) {
        next_option(writer, group);
        text_append(&writer->text, "node_options = {%s\n  }", text_chars(&group->node_options));
        return;
    }
    if (conf->size == 0 || strcmp(text_chars(conf), "\n") == 0) return;
    if (append_directives(writer, group, true)) {
        append_directives(writer, group, false);
        return;
    }
    if (conf->chars[conf->size - 1] == '\n') text_cut(conf, conf->size - 1); /* lua/api adds it */
    next_option(writer, group);
    text_append(&writer->text, "conf = ");
    quote_lua_lines(&writer->text, (Slice){conf->chars, conf->size});
}

/* Nodes of `slotscope serve` have one IP, and ports that go on by one. */
static void append_address(ScriptWriter *writer, Group *group)
{
    if (!group->shares_address) return;
    next_option(writer, group);
    text_append(&writer->text, "ip = \"%s\"", addr_ip(&group->nodes.items[0].addr).chars);
    next_option(writer, group);
    text_append(&writer->text, "port = %u", group->add.u.add.port);
}

/* Who is where when cluster { } spreads its nodes over zones (zone_place in lua/api/hosts/clusters.lua). */
static uint32_t zone_place(uint32_t index, uint32_t primaries, uint32_t replicas, uint32_t zones)
{
    if (index < primaries) return index;
    uint32_t all = primaries * replicas, turn = (index - primaries + all - 1) % all;
    return turn / replicas + turn % replicas + (zones > replicas + 1 ? 2 : 1);
}

static void append_zones(ScriptWriter *writer, Group *group)
{
    ARRAY_OF(WriterZone) zones = {0}; /* each once */
    uint32_t primaries = group->count / (group->replicas + 1);
    bool is_spread = true;
    if (group->add.u.add.zone[0] == '\0') return;
    for (uint32_t i = 0; i < group->nodes.count; i++) {
        bool known = false;
        for (uint32_t z = 0; z < zones.count && !known; z++)
            known = strcmp(zones.items[z].name, group->nodes.items[i].zone.name) == 0;
        if (!known) array_push(NULL, &zones, group->nodes.items[i].zone);
    }
    for (uint32_t i = 0; i < group->count && is_spread; i++) {
        uint32_t place = zone_place(i, primaries, group->replicas, zones.count) % zones.count;
        is_spread = strcmp(zones.items[place].name, group->nodes.items[i].zone.name) == 0;
    }
    next_option(writer, group);
    text_append(&writer->text, "zones = {");
    for (uint32_t i = 0; i < (is_spread ? zones.count : group->count); i++) { /* or for each node */
        const WriterZone *zone = is_spread ? &zones.items[i] : &group->nodes.items[i].zone;
        if (i > 0) next_option(writer, group);
        else text_append(&writer->text, " ");
        quote_lua(&writer->text, slice_of(zone->name));
    }
    text_append(&writer->text, " }");
    group->zone_count = zones.count;
    array_deinit(NULL, &zones);
}

/* Are the paths between all zones alike, as the option zone_link makes them? */
static bool has_one_quality(ScriptWriter *writer, const Group *group, Command *command, Text *texts)
{
    NetProfile profile = {0};
    uint32_t count = writer->zone_links.count;
    if (count == 0 || count != group->zone_count * (group->zone_count - 1) / 2) return false;
    for (uint32_t i = 0; i < count; i++) {
        recording_command(&writer->recording, writer->zone_links.items[i], command, texts);
        if (i == 0) profile = command->u.zone.profile;
        if (memcmp(&profile, &command->u.zone.profile, sizeof(profile)) != 0) return false;
    }
    return true;
}

static void append_links(ScriptWriter *writer, Group *group)
{
    Text texts = {0};
    Command command;
    if (writer->has_link) {
        next_option(writer, group);
        text_append(&writer->text, "link = ");
        line_profile(&writer->link, &writer->text);
        writer->has_link = false;
    }
    if (has_one_quality(writer, group, &command, &texts)) {
        next_option(writer, group);
        text_append(&writer->text, "zone_link = ");
        line_profile(&command.u.zone.profile, &writer->text);
        array_clear(&writer->zone_links);
    }
    text_deinit(&texts);
}

static void append_name(ScriptWriter *writer, Group *group)
{
    bool goes_on = group->number == group->before + 1;
    if (goes_on && strcmp(group->base, "n") == 0) return;
    next_option(writer, group);
    text_append(&writer->text, "%s = ", goes_on ? "prefix" : "name");
    quote_lua(&writer->text, slice_of(group->base));
}

static void append_machine(ScriptWriter *writer, Group *group)
{
    if (!group->has_machine) return;
    next_option(writer, group);
    text_append(&writer->text, "machine = ");
    line_machine(&group->machine.u.machine, &writer->text);
}

static void append_profile(ScriptWriter *writer, Group *group)
{
    if (group->profile[0] == '\0' || group->nodes_differ) return;
    next_option(writer, group);
    text_append(&writer->text, "profile = ");
    quote_lua(&writer->text, slice_of(group->profile));
}

/* --- which of them are replicas --- */

/* Those that replicated another one before the first failover. */
static uint32_t count_replicas(ScriptWriter *writer, const Group *group)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < group->count; i++)
        count += bitset_has(writer->recording.replicas, group->first + i);
    return count;
}

static void find_replicas(ScriptWriter *writer, Group *group)
{
    uint32_t replicas = 0;
    FormPlan plan = {0};
    Error err;
    if (group->is_formed &&
        formplan_read((Slice){group->plan.chars, group->plan.size}, &plan, &err))
        for (uint32_t i = 0; i < plan.nodes.count; i++) replicas += plan.nodes.items[i].is_replica;
    else if (!group->is_formed) replicas = count_replicas(writer, group);
    formplan_deinit(&plan);
    uint32_t primaries = group->count - replicas;
    if (primaries > 0 && replicas % primaries == 0) group->replicas = replicas / primaries;
}

/* --- cluster and node --- */

/* What the cluster is: so many primaries and replicas, or as the text says. */
static void append_kind(ScriptWriter *writer, Group *group)
{
    Text *text = &writer->text;
    if (group->is_like) {
        append_name(writer, group);
        like_zones(&writer->recording, &group->nodes, text);
        return;
    }
    find_replicas(writer, group);
    text_append(text, " primaries = %u", group->count / (group->replicas + 1));
    if (group->replicas > 0) text_append(text, ", replicas = %u", group->replicas);
    if (group->is_formed) text_append(text, ", formed = true");
    append_name(writer, group);
    append_zones(writer, group);
    if (group->is_formed) like_keys(&writer->recording, &group->plan, text);
}

static void append_cluster(ScriptWriter *writer, Group *group)
{
    Text *text = &writer->text;
    WriterCluster cluster = {group->first, group->count};
    array_push(NULL, &writer->clusters, cluster);
    if (writer->clusters.count == 1) {
        writer->names.cluster = "c";
        for (uint32_t i = 0; i < group->count; i++) bitset_add(writer->members, group->first + i);
        text_append(text, "local c = cluster {");
    } else text_append(text, "c%u = cluster {", writer->clusters.count);
    append_kind(writer, group);
    append_conf(writer, group);
    if (!group->is_like) append_address(writer, group);
    append_links(writer, group);
    append_machine(writer, group);
    append_profile(writer, group);
    if (group->is_like) like_text(&writer->recording, &group->nodes, &group->plan, text);
    text_append(text, " }");
}

static void append_node(ScriptWriter *writer, Group *group)
{
    char usual[16];
    snprintf(usual, sizeof(usual), "n%u", group->before + 1);
    text_append(&writer->text, "node {");
    if (strcmp(group->add.u.add.name, usual) != 0) {
        next_option(writer, group);
        text_append(&writer->text, "name = ");
        quote_lua(&writer->text, slice_of(group->add.u.add.name));
    }
    if (group->add.u.add.zone[0] != '\0') {
        next_option(writer, group);
        text_append(&writer->text, "zone = ");
        quote_lua(&writer->text, slice_of(group->add.u.add.zone));
    }
    append_conf(writer, group);
    append_address(writer, group);
    append_machine(writer, group);
    append_profile(writer, group);
    text_append(&writer->text, writer->text.chars[writer->text.size - 1] == '{' ? "}" : " }");
}

/* The address that a node gets when nothing is said (servers.add in lua/api/hosts/nodes.lua). */
static bool has_usual_address(const Group *group)
{
    uint32_t number = group->before + 1;
    uint32_t ip = 0x0A000000 + number / 250 * 256 + number % 250 + (number >= 250);
    uint16_t port = ports_read((Slice){text_chars(&group->conf), group->conf.size}).main;
    const AddrState *addr = &group->nodes.items[0].addr;
    bool has_own = group->count > 1 && !addr_same_ip(&group->nodes.items[1].addr, addr);
    return has_own || (addr->ip == ip && addr->port == port);
}

/* Those that are no option of the cluster. */
static void tell_zone_links(ScriptWriter *writer, SimTime time)
{
    Text texts = {0};
    for (uint32_t i = 0; i < writer->zone_links.count; i++) {
        Command command;
        recording_command(&writer->recording, writer->zone_links.items[i], &command, &texts);
        writer_begin(writer, time, time);
        line_zone_link(&command, &writer->text);
        writer_end(writer);
    }
    array_clear(&writer->zone_links);
    text_deinit(&texts);
}

static bool is_zone(const ScriptWriter *writer, const char *name)
{
    for (uint32_t i = 0; i < writer->zones.count; i++)
        if (strcmp(writer->zones.items[i].name, name) == 0) return true;
    return false;
}

/* Before the first node of a cluster, at the same moment, it may be an option of that. */
void emit_zone_link(ScriptWriter *writer, uint32_t index, const Command *command)
{
    Text texts = {0};
    Command next = {.kind = CMD_ZONE_PROFILE};
    array_push(NULL, &writer->zone_links, index);
    for (uint32_t i = index; i < writer->recording.outcomes.count && next.kind == CMD_ZONE_PROFILE;
         i++)
        recording_command(&writer->recording, i, &next, &texts);
    bool is_known = is_zone(writer, command->u.zone.a) && is_zone(writer, command->u.zone.b);
    bool is_option = next.kind == CMD_HOST_ADD && next.time == command->time && !is_known;
    if (!is_option) tell_zone_links(writer, command->time);
    text_deinit(&texts);
}

void emit_nodes(ScriptWriter *writer, uint32_t index)
{
    Group group = {.before = writer->nodes, .is_like = like_is_meant(&writer->recording, index)};
    collect(writer, index, &group);
    group.shares_address = !has_usual_address(&group);
    writer_begin(writer, group.add.time, group.add.time);
    group.row = writer->text.size;
    if (group.count == 1 && !group.is_formed && !writer->has_link) append_node(writer, &group);
    else append_cluster(writer, &group);
    writer_end(writer);
    tell_zone_links(writer, group.add.time);
    for (uint32_t i = 0; i < group.nodes.count; i++)
        array_push(NULL, &writer->zones, group.nodes.items[i].zone);
    writer->nodes += group.count;
    writer->machines = group.first + group.count;
    text_deinit(&group.conf);
    text_deinit(&group.plan);
    text_deinit(&group.node_options);
    array_deinit(NULL, &group.nodes);
}
