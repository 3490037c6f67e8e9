/* program.c -- real clients (viz/scene/real.h): a box for each program.
 *
 * A line leads to a node only where there is trouble, or if the node or the program is selected. */
#include "sim/trace/record.h"
#include "viz/panels/stage/client.h"

#include <stdio.h>
#include <string.h>

#define LINES_MAX 24u /* of a selected program */

/* Its box has found a place in the row. */
static bool is_there(const Stage *stage, HostId program)
{
    uint32_t i = (uint32_t)program - REAL_FIRST;
    return i < stage->plan->program_count && stage->plan->programs[i].y > 0;
}

/* What the words on a line are about: the worst. */
typedef enum Trouble {
    TROUBLE_NONE,
    TROUBLE_SENT_ON,
    TROUBLE_ERRORS,
    TROUBLE_WAITS,
    TROUBLE_LOST
} Trouble;

static Trouble trouble_of(const RealNow *now)
{
    if (now->lost > 0) return TROUBLE_LOST;
    if (now->waiting > 0) return TROUBLE_WAITS;
    if (now->errors > 0) return TROUBLE_ERRORS;
    return now->redirects > 0 ? TROUBLE_SENT_ON : TROUBLE_NONE;
}

/* Pair `i` of the index, if it has a line. */
static bool find_line(const Stage *stage, uint32_t i, RealNow *now)
{
    HostId chosen = stage->state->selected;
    if (stage->observer != HOST_NONE) return false;
    if (!real_now(stage->model, stage->state, i, now)) return false;
    if (now->to >= stage->map.hosts || !is_there(stage, now->program)) return false;
    if (!stage_has_place(stage, now->to)) return false;
    return trouble_of(now) != TROUBLE_NONE || now->to == chosen || now->program == chosen;
}

/* Calls for each line, up to a number that can be told apart. */
static uint32_t next_line(const Stage *stage, uint32_t i, uint32_t *drawn, RealNow *now)
{
    uint32_t count = real_pairs(stage->state);
    while (i < count && !find_line(stage, i, now)) i++;
    return i < count && (*drawn)++ < LINES_MAX ? i : count;
}

static Stroke stroke_of(const Theme *theme, const RealNow *now)
{
    if (now->errors + now->lost > 0) return stroke_dashed(theme->danger_text, 1.75f, 7, 5);
    if (now->waiting > 0) return stroke_dashed(theme->text3, 1.5f, 2, 6);
    if (now->redirects > 0) return stroke_dashed(theme->text2, 1.75f, 8, 6);
    return now->answers > 0 ? stroke_solid(theme->text3, 1.5f) : stroke_solid(theme->line2, 1);
}

void stage_program_lines(const Stage *stage)
{
    RealNow now;
    uint32_t drawn = 0, count = real_pairs(stage->state);
    for (uint32_t i = next_line(stage, 0, &drawn, &now); i < count;
         i = next_line(stage, i + 1, &drawn, &now)) {
        StagePath line = stage_client_path(stage, now.program, now.to);
        path_draw(stage, &line, line.from, line.to, stroke_of(stage->theme, &now));
    }
}

/* "CLUSTERDOWN", "MOVED 12182", "MOVED 35/s": the first words of the reply that was told, or how many. */
static void reply_words(const Stage *stage, const RealNow *now, char *out, size_t size)
{
    TraceRecord record;
    trace_get(stage->model->trace, now->told->seq, &record);
    TraceText reply = record.u.REAL_CLIENTS.reply;
    uint32_t count = now->errors > 0 ? now->errors : now->redirects;
    char words[100];
    snprintf(words, sizeof(words), "%.*s", (int)reply.size - (reply.size > 0), reply.chars + 1);
    char *end = strchr(words, ' ');
    bool has_slot = now->errors == 0 && count == 1;
    if (end && has_slot) end = strchr(end + 1, ' ');
    if (end) *end = '\0';
    char rate[24];
    real_rate(count, rate, sizeof(rate));
    if (count > 1) snprintf(out, size, "%s %s", words, rate);
    else snprintf(out, size, "%s", words);
}

static void draw_words(const Stage *stage, const RealNow *now, Trouble trouble, StageWords *covered)
{
    char words[128], low_words[40], seconds[24];
    if (trouble == TROUBLE_NONE) return;
    StagePath line = stage_client_path(stage, now->program, now->to);
    if (trouble == TROUBLE_WAITS) {
        stage_seconds(stage, now->waits, seconds);
        if (now->waiting == 1) snprintf(words, sizeof(words), "no reply for %s s", seconds);
        else snprintf(words, sizeof(words), "%u waiting for %s s", now->waiting, seconds);
        snprintf(low_words, sizeof(low_words), "waiting %s s", seconds);
        client_draw_silence(stage, now->program, &line, words, low_words, covered);
        return;
    }
    if (trouble == TROUBLE_LOST)
        snprintf(words, sizeof(words), "%u connection%s lost", now->lost,
                 now->lost == 1 ? "" : "s");
    else reply_words(stage, now, words, sizeof(words));
    client_draw_trouble(stage, &line, trouble == TROUBLE_SENT_ON, words, covered);
}

/* The same words would stand at every node: a program has them once, with the sum. False:
 * they stand already. */
static bool sum_up(const Stage *stage, Trouble trouble, uint8_t told[PROGRAMS_SHOWN], RealNow *now)
{
    uint8_t bit = (uint8_t)(1u << trouble);
    uint32_t i = (uint32_t)now->program - REAL_FIRST;
    if (told[i] & bit) return false;
    told[i] |= bit;
    RealNow sum = real_sum(stage->model, stage->state, now->program);
    sum.to = now->to;
    sum.told = now->told;
    *now = sum;
    return true;
}

void stage_programs(Stage *stage)
{
    RealNow now;
    uint8_t told[PROGRAMS_SHOWN] = {0};
    uint32_t drawn = 0, count = real_pairs(stage->state);
    for (uint32_t i = next_line(stage, 0, &drawn, &now); i < count;
         i = next_line(stage, i + 1, &drawn, &now)) {
        Trouble trouble = trouble_of(&now);
        if (sum_up(stage, trouble, told, &now))
            draw_words(stage, &now, trouble, &stage->client_words);
    }
    for (uint32_t i = 0; i < stage->plan->program_count; i++) {
        ClientPaces paces;
        HostId program = (HostId)(REAL_FIRST + i);
        if (!is_there(stage, program)) continue;
        RealNow sum = real_sum(stage->model, stage->state, program);
        uint32_t bad = sum.errors + sum.lost, rest = sum.errors + sum.redirects;
        ClientLuck luck = {sum.answers > rest ? sum.answers - rest : 0, sum.redirects, bad};
        for (uint32_t k = 0; k < CLIENT_PACES; k++)
            real_pace(&sum, k, paces.words[k], sizeof(paces.words[k]));
        client_draw_box(stage, program, luck, &paces);
    }
}
