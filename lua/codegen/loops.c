/* loops.c -- see loops.h. */
#include "lua/codegen/loops.h"

#include "sim/base/text/scan.h"

#include <stdlib.h>

#define BODY_MAX  512 /* the most statements in the body of a loop */
#define SAVED_MIN 8   /* a loop is written only if it saves at least this many statements */

typedef struct Loop {
    uint32_t body, rounds;
    int first, step; /* the loop's first slot and its increment (0 if iterations are identical) */
} Loop;

void loops_add(Loops *loops, Slice statement, uint32_t slot_at)
{
    LoopLine line = {.at = loops->text.size, .slot_at = slot_at};
    uint32_t end = slot_at;
    uint64_t slot = 0;
    if (slot_at > 0) scan_number(statement, &end, INT32_MAX, &slot);
    line.slot = (int32_t)slot;
    text_append_bytes(&loops->text, statement.chars, slot_at);
    text_append_bytes(&loops->text, statement.chars + end, statement.size - end);
    line.size = loops->text.size - line.at;
    array_push(NULL, &loops->lines, line);
}

static bool is_alike(const Loops *loops, const LoopLine *a, const LoopLine *b)
{
    return a->size == b->size && a->slot_at == b->slot_at &&
           memcmp(loops->text.chars + a->at, loops->text.chars + b->at, a->size) == 0;
}

static Loop measure(const Loops *loops, uint32_t start, uint32_t body)
{
    Loop loop = {.body = body, .first = -1};
    uint32_t end = start + body;
    for (; end < loops->lines.count; end++) {
        const LoopLine *line = &loops->lines.items[end], *earlier = line - body;
        if (!is_alike(loops, line, earlier)) break;
        if (line->slot_at == 0) continue;
        if (loop.first < 0) {
            loop.first = earlier->slot;
            loop.step = line->slot - earlier->slot;
        }
        if (line->slot - earlier->slot != loop.step) break;
    }
    loop.rounds = (end - start) / body;
    return loop;
}

/* Returns the loop with the shortest body that starts at statement `start` and saves enough lines; or one statement. */
static Loop find_loop(const Loops *loops, uint32_t start)
{
    for (uint32_t body = 1; body <= BODY_MAX && start + 2 * body <= loops->lines.count; body++) {
        Loop loop = measure(loops, start, body);
        if ((loop.rounds - 1) * body >= SAVED_MIN) return loop;
    }
    return (Loop){.body = 1, .rounds = 1};
}

static void append_slot(const Loop *loop, int slot, Text *out)
{
    if (loop->step == 0) text_append(out, "%d", slot);
    else if (slot == loop->first) text_append(out, "slot");
    else text_append(out, "slot %c %d", slot > loop->first ? '+' : '-', abs(slot - loop->first));
}

static void append_loop(const Loops *loops, uint32_t start, const Loop *loop, Text *out)
{
    int last = loop->first + loop->step * (int)(loop->rounds - 1);
    if (loop->step == 1) text_append(out, "for slot = %d, %d do\n", loop->first, last);
    else if (loop->step != 0)
        text_append(out, "for slot = %d, %d, %d do\n", loop->first, last, loop->step);
    else if (loop->rounds > 1) text_append(out, "for _ = 1, %u do\n", loop->rounds);
    for (uint32_t i = start; i < start + loop->body; i++) {
        const LoopLine *line = &loops->lines.items[i];
        const char *chars = loops->text.chars + line->at;
        if (loop->rounds > 1) text_append(out, "  ");
        text_append_bytes(out, chars, line->slot_at);
        if (line->slot_at > 0) append_slot(loop, line->slot, out);
        text_append_bytes(out, chars + line->slot_at, line->size - line->slot_at);
        text_append(out, "\n");
    }
    if (loop->rounds > 1) text_append(out, "end\n");
}

void loops_flush(Loops *loops, Text *out)
{
    for (uint32_t start = 0; start < loops->lines.count;) {
        Loop loop = find_loop(loops, start);
        append_loop(loops, start, &loop, out);
        start += loop.body * loop.rounds;
    }
    text_deinit(&loops->text);
    array_deinit(NULL, &loops->lines);
    *loops = (Loops){0};
}
