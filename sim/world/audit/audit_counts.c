/* audit_counts.c -- This file counts the replies, errors and retries of real clients for the trace (audit.h). */
#include "sim/world/audit/audit_internal.h"

#include "sim/base/hash/xxh3.h"
#include "sim/store/types/dict.h"
#include "sim/trace/record.h"

#include <string.h>

#define KEY_SHOWN    64u
#define KINDS_MAX    32u    /* distinct error codes per audit tick; further ones count as ERR */
#define FAILURES_MAX 50000u /* failed requests remembered per program, to recognise retries */
#define EXPIRE_EVERY (10 * SIM_SEC)

static void note_unrecorded(Sim *sim)
{
    sim->audit->has_unrecorded = true;
    audit_want_tick(sim);
}

static TraceText text_of(const Text *text)
{
    return (TraceText){text_chars(text), text->size};
}

static TraceText program_of(const Sim *sim, const ClientNodeStats *stats)
{
    return trace_text(sim->audit->programs.items[stats->program].name);
}

/* --- replies --- */

void audit_count_reply(Sim *sim, ClientNodeStats *stats, SimSpan took)
{
    uint32_t bin = 63u - (uint32_t)__builtin_clzll(took / SIM_US + 1);
    LatencyBin *replies = &stats->replies[bin < LATENCY_BINS ? bin : LATENCY_BINS - 1];
    replies->count++;
    replies->sum += took;
    if (!sim->audit->has_unrecorded) note_unrecorded(sim);
}

void audit_record_replies(Sim *sim)
{
    for (uint32_t i = 0; i < sim->audit->stats.count; i++) {
        ClientNodeStats *stats = sim->audit->stats.items[i];
        for (uint32_t bin = 0; bin < LATENCY_BINS; bin++) {
            LatencyBin *replies = &stats->replies[bin];
            if (replies->count == 0) continue;
            TraceRecord record = {.type = TRACE_REAL_REPLIES};
            record.u.REAL_REPLIES = (TraceREAL_REPLIES){.program = program_of(sim, stats),
                                                        .count = replies->count,
                                                        .took = replies->sum / replies->count};
            world_note(sim, stats->host, &record);
            *replies = (LatencyBin){0};
        }
    }
    sim->audit->has_unrecorded = false;
}

/* --- errors --- */

static void append_word(Text *out, Slice word)
{
    bool is_plain = word.size > 0 && word.size <= KEY_SHOWN;
    for (uint32_t i = 0; is_plain && i < word.size; i++)
        is_plain = word.chars[i] > ' ' && word.chars[i] <= '~' && word.chars[i] != '"';
    if (is_plain) text_append_bytes(out, word.chars, word.size);
    else
        resp_append_quoted(out, (Slice){word.chars, word.size < KEY_SHOWN ? word.size : KEY_SHOWN});
    if (word.size > KEY_SHOWN) text_append(out, "…");
}

void audit_describe_key(Slice key, Text *out)
{
    text_append(out, " ");
    append_word(out, key);
}

void audit_describe_request(const Asked *asked, Text *out)
{
    if (!asked || !asked->name.chars) return;
    if (!asked->row) append_word(out, asked->name);
    for (const char *at = asked->row ? asked->row->name : ""; *at; at++)
        text_append(out, "%c", *at == '|' ? ' ' : *at >= 'a' && *at <= 'z' ? *at - 'a' + 'A' : *at);
    if (asked->key.chars) audit_describe_key(asked->key, out);
}

static ErrorTally *find_tally(const ClientNodeStats *stats, RealEnd end, Slice kind)
{
    for (uint32_t i = 0; i < stats->errors.count; i++) {
        ErrorTally *tally = &stats->errors.items[i];
        if (tally->end == end && slice_equal(slice_of(tally->kind), kind)) return tally;
    }
    return NULL;
}

void audit_count_error(Sim *sim, ClientNodeStats *stats, RealEnd end, Slice kind,
                       const Asked *asked, Slice reply)
{
    ErrorTally *tally = find_tally(stats, end, kind);
    if (!tally && end == REAL_REJECTED && stats->errors.count >= KINDS_MAX) {
        kind = slice_of("ERR");
        tally = find_tally(stats, end, kind);
    }
    if (!tally) {
        ErrorTally added = {
            .end = end, .first = sim->now, .request.mem = sim->mem, .reply.mem = sim->mem};
        SIM_ASSERT(kind.size < sizeof(added.kind));
        memcpy(added.kind, kind.chars, kind.size);
        audit_describe_request(asked, &added.request);
        text_append_bytes(&added.reply, reply.chars, reply.size);
        array_push(sim->mem, &stats->errors, added);
        tally = &stats->errors.items[stats->errors.count - 1];
    }
    tally->count++;
    tally->last = sim->now;
    note_unrecorded(sim);
}

static void record_errors(Sim *sim, ClientNodeStats *stats)
{
    for (uint32_t i = 0; i < stats->errors.count; i++) {
        ErrorTally *tally = &stats->errors.items[i];
        TraceRecord record = {.type = TRACE_REAL_ERRORS};
        record.u.REAL_ERRORS = (TraceREAL_ERRORS){.program = program_of(sim, stats),
                                                  .end = (uint8_t)tally->end,
                                                  .kind = trace_text(tally->kind),
                                                  .count = tally->count,
                                                  .first_ago = sim->now - tally->first,
                                                  .last_ago = sim->now - tally->last,
                                                  .request = text_of(&tally->request),
                                                  .reply = text_of(&tally->reply)};
        world_note(sim, stats->host, &record);
        text_deinit(&tally->request);
        text_deinit(&tally->reply);
    }
    array_clear(&stats->errors);
}

/* --- retries: a request that has failed is sent again, byte for byte --- */

static void forget_failures(Sim *sim, Program *program)
{
    dict_destroy(program->failures, sim->mem);
    program->failures = NULL;
}

static FailedRequest failure_of(const DictEntry *entry)
{
    FailedRequest request;
    memcpy(&request, entry->value.chars, sizeof(request));
    return request;
}

/* Forgets failed requests that are older than RETRY_WITHIN. Under continual faults they would otherwise accumulate. */
static void expire_failures(Sim *sim, Program *program)
{
    if (!program->failures || sim->now < program->next_expiry) return;
    program->next_expiry = sim->now + EXPIRE_EVERY;
    Slices digests = {0};
    dict_list_expired(program->failures, sim->now / SIM_MS, FAILURES_MAX, &digests, sim->mem);
    for (uint32_t i = 0; i < digests.count; i++) {
        FailedRequest request = failure_of(dict_find(program->failures, digests.items[i]));
        recovery_note_unsuccessful(sim, program, &request);
        dict_remove(program->failures, digests.items[i], sim->mem);
    }
    array_deinit(sim->mem, &digests);
    if (dict_count(program->failures) == 0) forget_failures(sim, program);
}

void audit_end_failures(Sim *sim)
{
    for (uint32_t i = 0; i < sim->audit->programs.count; i++) {
        Program *program = &sim->audit->programs.items[i];
        const DictEntry *entry;
        for (uint32_t at = 0; program->failures && (entry = dict_next(program->failures, &at));) {
            FailedRequest request = failure_of(entry);
            recovery_note_unsuccessful(sim, program, &request);
        }
    }
}

static void store_failure(const Sim *sim, Program *program, DictEntry *entry, FailedRequest request)
{
    request.is_repeated = entry->value.size > 0;
    dict_set_value(program->failures, entry, (Slice){(const char *)&request, sizeof(request)},
                   sim->mem);
    dict_set_expiry(program->failures, entry, (sim->now + RETRY_WITHIN) / SIM_MS);
}

static void remember_failure(Sim *sim, Program *program, Slice digest, FailedRequest request)
{
    bool is_new;
    if (!program->failures) program->failures = dict_create(sim->mem);
    if (dict_count(program->failures) >= FAILURES_MAX) return;
    store_failure(sim, program, dict_need(program->failures, digest, &is_new, sim->mem), request);
    program->failed++;
}

bool audit_note_attempt(Sim *sim, const ClientNodeStats *stats, const Asked *asked, Attempt attempt)
{
    Program *program = &sim->audit->programs.items[stats->program];
    bool has_failed = attempt == ATTEMPT_UNANSWERED || attempt == ATTEMPT_DENIED;
    expire_failures(sim, program);
    if (!asked->key.chars || (!program->failures && !has_failed)) return false;
    bool writes = asked_writes(asked);
    /* Sampling could miss the request that replaces a failed one. */
    if (attempt == ATTEMPT_SUCCEEDED)
        audit_note_usage(sim, asked->slot, writes ? SLOT_ACCESS_WRITE : SLOT_ACCESS_ANY);
    FailedRequest request = {.time = sim->now,
                             .node = stats->host,
                             .slot = (uint16_t)asked->slot,
                             .writes = writes,
                             .is_safe = attempt == ATTEMPT_DENIED ||
                                        (!writes && audit_node_answers(sim, stats->host))};
    uint64_t hash = xxh3_of(asked->bytes);
    Slice digest = {(const char *)&hash, sizeof(hash)};
    DictEntry *entry = program->failures ? dict_find(program->failures, digest) : NULL;
    if (entry || has_failed) program->last_host = stats->host;
    if (!entry) {
        if (has_failed) remember_failure(sim, program, digest, request);
        return false;
    }
    program->repeated += !failure_of(entry).is_repeated;
    program->succeeded += attempt == ATTEMPT_SUCCEEDED;
    if (has_failed) store_failure(sim, program, entry, request);
    else dict_remove(program->failures, digest, sim->mem);
    if (dict_count(program->failures) == 0) forget_failures(sim, program);
    note_unrecorded(sim);
    return true;
}

static void record_retries(Sim *sim, Program *program)
{
    TraceRecord record = {.type = TRACE_REAL_RETRIES};
    if (program->failed == 0 && program->repeated == 0 && program->succeeded == 0) return;
    record.u.REAL_RETRIES = (TraceREAL_RETRIES){.program = trace_text(program->name),
                                                .failed = program->failed,
                                                .repeated = program->repeated,
                                                .succeeded = program->succeeded};
    world_note(sim, program->last_host, &record);
    program->failed = program->repeated = program->succeeded = 0;
}

void audit_record_errors(Sim *sim)
{
    Audit *audit = sim->audit;
    for (uint32_t i = 0; i < audit->stats.count; i++) record_errors(sim, audit->stats.items[i]);
    for (uint32_t i = 0; i < audit->programs.count; i++)
        record_retries(sim, &audit->programs.items[i]);
}
