/* history.c -- a story as a text, read and written. */
#include "tests/real/histories/histories.h"

#include "sim/cluster/shard.h"
#include "sim/config/rule.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static char *copy_text(const char *chars)
{
    size_t size = strlen(chars) + 1;
    char *copy = malloc(size);
    if (!copy) abort();
    memcpy(copy, chars, size);
    return copy;
}

void story_add(Story *story, const char *acts)
{
    array_push(NULL, &story->steps, (Step){.acts = copy_text(acts)});
}

static void step_clear(Step *step)
{
    free(step->replies);
    free(step->state);
    step->replies = step->state = NULL;
    step->played = false;
}

void step_record(Step *step, uint32_t took_ms, const Text *replies, const Text *state)
{
    step_clear(step);
    step->played = true;
    step->took_ms = took_ms;
    step->replies = copy_text(text_chars(replies));
    step->state = copy_text(text_chars(state));
}

Story story_copy(const Story *story, uint32_t without)
{
    Story copy = {.seed = story->seed,
                  .primaries = story->primaries,
                  .replicas = story->replicas,
                  .empty = story->empty,
                  .grain = story->grain,
                  .slowness = story->slowness};
    memcpy(copy.name, story->name, sizeof(copy.name));
    memcpy(copy.profile, story->profile, sizeof(copy.profile));
    text_append(&copy.about, "%s", text_chars(&story->about));
    text_append(&copy.conf, "%s", text_chars(&story->conf));
    for (uint32_t i = 0; i < story->steps.count; i++)
        if (i != without) story_add(&copy, story->steps.items[i].acts);
    return copy;
}

void story_keep_first(Story *story, uint32_t count)
{
    while (story->steps.count > count) {
        Step *last = &story->steps.items[--story->steps.count];
        step_clear(last);
        free(last->acts);
    }
}

void story_deinit(Story *story)
{
    story_keep_first(story, 0);
    array_deinit(NULL, &story->steps);
    text_deinit(&story->about);
    text_deinit(&story->conf);
}

/* --- written --- */

static void write_lines(const char *lines, const char *indent, Text *out)
{
    while (*lines) {
        int size = (int)strcspn(lines, "\n");
        text_append(out, "%s%.*s\n", indent, size, lines);
        lines += size + (lines[size] == '\n');
    }
}

void story_write(const Story *story, Text *out)
{
    const char *before = "";
    write_lines(text_chars(&story->about), "about ", out);
    text_append(out, "story %" PRIu64 "\nnodes %u %u\n", story->seed, story->primaries,
                story->replicas);
    if (strcmp(story->profile, PROFILE_DEFAULT) != 0)
        text_append(out, "profile %s\n", story->profile);
    if (story->empty > 0) text_append(out, "empty %u\n", story->empty);
    write_lines(text_chars(&story->conf), "conf ", out);
    if (story->grain > 1) text_append(out, "grain %u %u\n", story->grain, story->slowness);
    for (uint32_t i = 0; i < story->steps.count; i++) {
        const Step *step = &story->steps.items[i];
        text_append(out, "%s\n", step->acts);
        if (!step->played) continue;
        write_lines(step->replies, "  = ", out);
        text_append(out, "  took %u", step->took_ms);
        if (step->lag_ms > 0) text_append(out, " +%u", step->lag_ms);
        text_append(out, "\n");
        rest_changes(before, step->state, "  ", out);
        before = step->state;
    }
}

/* --- read --- */

/* A line below a step: what was seen. The state's lines are put into `changes` until the next step.
 */
static void read_told(Step *step, const char *line, Text *replies, Text *changes)
{
    step->played = true;
    if (strncmp(line, "= ", 2) == 0) text_append(replies, "%s\n", line + 2);
    else if (sscanf(line, "took %u +%u", &step->took_ms, &step->lag_ms) < 1)
        text_append(changes, "%s\n", line);
}

static void end_step(Story *story, Text *replies, Text *changes)
{
    if (story->steps.count == 0) return;
    Step *step = &story->steps.items[story->steps.count - 1];
    const char *before = story->steps.count > 1 && step[-1].state ? step[-1].state : "";
    Text state = {0};
    rest_apply(before, text_chars(changes), &state);
    if (step->played) step_record(step, step->took_ms, replies, &state);
    text_deinit(&state);
    text_clear(replies);
    text_clear(changes);
}

static bool read_head(Story *story, const char *line)
{
    if (sscanf(line, "story %" SCNu64, &story->seed) == 1) return true;
    if (sscanf(line, "nodes %u %u", &story->primaries, &story->replicas) == 2) return true;
    if (sscanf(line, "profile %31s", story->profile) == 1) return true;
    if (sscanf(line, "empty %u", &story->empty) == 1) return true;
    if (sscanf(line, "grain %u %u", &story->grain, &story->slowness) == 2) return true;
    if (strncmp(line, "about ", 6) == 0) {
        text_append(&story->about, "%s\n", line + 6);
        return true;
    }
    if (strncmp(line, "conf ", 5) != 0) return false;
    text_append(&story->conf, "%s\n", line + 5);
    return true;
}

bool story_read(Story *story, const char *path)
{
    char line[16384];
    Text replies = {0}, changes = {0};
    FILE *file = fopen(path, "r");
    *story = (Story){.seed = 1, .profile = PROFILE_DEFAULT, .primaries = 3, .replicas = 3};
    const char *slash = strrchr(path, '/'), *file_name = slash ? slash + 1 : path;
    const char *dot = strrchr(file_name, '.');
    size_t stem = dot ? (size_t)(dot - file_name) : strlen(file_name);
    snprintf(story->name, sizeof(story->name), "%.*s", (int)stem, file_name);
    if (!file) {
        fprintf(stderr, "stories: cannot read %s\n", path);
        return false;
    }
    while (fgets(line, sizeof(line), file)) {
        line[strcspn(line, "\r\n")] = '\0';
        if (line[0] == '\0' || line[0] == '#') continue;
        if (strncmp(line, "  ", 2) == 0 && story->steps.count > 0) {
            read_told(&story->steps.items[story->steps.count - 1], line + 2, &replies, &changes);
        } else if (story->steps.count > 0 || !read_head(story, line)) {
            end_step(story, &replies, &changes);
            story_add(story, line);
        }
    }
    end_step(story, &replies, &changes);
    fclose(file);
    text_deinit(&replies);
    text_deinit(&changes);
    uint32_t nodes = story->primaries + story->replicas;
    bool possible = story->primaries > story->empty && story->primaries <= STORY_NODES_MAX &&
                    nodes <= STORY_NODES_MAX && story->steps.count > 0;
    if (!possible)
        fprintf(stderr, "stories: %s needs steps, a primary with slots and at most %d nodes\n",
                path, STORY_NODES_MAX);
    Rules rules;
    Error err = {{0}};
    if (rules_profile(story->profile, &rules, &err)) return possible;
    fprintf(stderr, "stories: %s: %s\n", path, err.text);
    return false;
}

/* --- how it begins --- */

void story_id(const Story *story, uint32_t node, char *id)
{
    Rng rng = rng_derive(story->seed, "story-id", node);
    for (int i = 0; i < 40; i++) id[i] = "0123456789abcdef"[rng_below(&rng, 16)];
    id[40] = '\0';
}

uint32_t story_first_slot(const Story *story, uint32_t primary)
{
    if (primary < story->empty) return 0;
    return 16384 * (primary - story->empty) / (story->primaries - story->empty);
}

/* The first shard ID that the primary would draw as a virtual node. Real servers need one, too: Valkey
 * 9.1.0 fails an assertion in SPUBLISH if its own line has none. */
static void append_shard_id(const char *primary_id, Text *out)
{
    NodeEntry entry = {0};
    Directory directory = {.nodes = {.items = &entry, .count = 1}};
    char shard[NODE_ID_SIZE];
    memcpy(entry.id, primary_id, NODE_ID_SIZE);
    shard_text(1, &directory, shard);
    text_append(out, ",,tls-port=0,shard-id=%.*s", NODE_ID_SIZE, shard);
}

Rules story_rules(const Story *story)
{
    Rules rules;
    bool exists = rules_profile(story->profile, &rules, NULL);
    SIM_ASSERT(exists);
    return rules;
}

void story_nodes_conf(const Story *story, const Names *names, uint32_t node, Text *out)
{
    uint32_t nodes = story->primaries + story->replicas;
    Rules rules = story_rules(story);
    for (uint32_t i = 0; i < nodes; i++) {
        bool primary = i < story->primaries;
        uint32_t of = primary ? i : i % story->primaries;
        text_append(out, "%s %s:%s@%s", names->ids[i], names->ips[i], names->ports[i],
                    names->buses[i]);
        if (rule_on(&rules, RULE_SHARD_ID_SENT)) append_shard_id(names->ids[of], out);
        text_append(out, " %s%s %s 0 0 %u connected", i == node ? "myself," : "",
                    primary ? "master" : "slave", primary ? "-" : names->ids[of], of + 1);
        if (primary && i >= story->empty)
            text_append(out, " %u-%u", story_first_slot(story, i),
                        story_first_slot(story, i + 1) - 1);
        text_append(out, "\n");
    }
    text_append(out, "vars currentEpoch %u lastVoteEpoch 0\n", story->primaries);
}
