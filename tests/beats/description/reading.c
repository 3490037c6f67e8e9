/* reading.c -- see reading.h. */
#include "tests/beats/description/reading.h"

#include "sim/base/keyslot.h"

#include <math.h>
#include <string.h>

FigureInput reading_options(const Sentence *sentence)
{
    const Checker *checker = sentence->checker;
    FigureInput input = {checker->model, checker->index, .kind = sentence->kind};
    Records figures = sentence_records(sentence, TRACE_FIGURE);
    TraceRecord record;
    if (records_take_last(&figures, &record)) {
        input.rows = record.u.FIGURE.rows;
        input.scene = (Moment){record.seq, record.time};
    }
    input.begin = input.end = (Moment){sentence->state->seq, checker->model->time};
    figure_input_prepare(&input);
    return input;
}

bool reading_is_near(double stated, double value, double slack)
{
    return fabs(stated - value) <= fmax(0.051 * value, slack);
}

void reading_add_claims(const TraceState *state, HostId host, uint64_t slots[SLOT_COUNT / 64])
{
    const HostState *process = &state->hosts.items[host];
    if (process->node >= state->nodes.count) return;
    for (uint32_t believer = 0; believer < state->hosts.count; believer++) {
        if (believer != host && process->status != PROCESS_DEAD &&
            process->status != PROCESS_ABSENT)
            continue;
        const uint64_t *words = bitpool_words(
            state->slots, state_belief(state, (HostId)believer, process->node)->slots);
        for (uint32_t i = 0; i < SLOT_COUNT / 64; i++) slots[i] |= words[i];
    }
}

bool reading_claims(const TraceState *state, HostId host, uint32_t slot)
{
    uint64_t slots[SLOT_COUNT / 64] = {0};
    reading_add_claims(state, host, slots);
    return bitset_has(slots, slot);
}

bool reading_take_request(const Sentence *sentence, uint64_t *seq, WorkloadRequest *request)
{
    while (*seq > 0) {
        TraceRecord record;
        trace_get(sentence->checker->model->trace, (*seq)--, &record);
        const TraceREAD_ENDED *read = &record.u.READ_ENDED;
        const TraceWRITE_ENDED *write = &record.u.WRITE_ENDED;
        if (record.type == TRACE_READ_ENDED)
            *request = (WorkloadRequest){record.time, read->took, record.host, read->to,
                                         read->end == READ_VALUE || read->end == READ_NOTHING};
        else if (record.type == TRACE_WRITE_ENDED)
            *request = (WorkloadRequest){record.time, write->took, record.host, write->to,
                                         write->end == WRITE_ACKED || write->end == WRITE_REPEATED};
        else continue;
        return true;
    }
    return false;
}

bool reading_map_assigns(const Sentence *sentence)
{
    const ClientMap *map = &sentence->state->hosts.items[reading_host(sentence, 0)].client_map;
    return clientmap_host(map, (uint16_t)sentence->numbers[0]) == reading_host(sentence, 1);
}

static bool key_belongs(const Sentence *sentence, HostId host, const char *key)
{
    return reading_claims(sentence->state, host, keyslot_of(key, (uint32_t)strlen(key)));
}

bool reading_keys_belong(const Sentence *sentence)
{
    return sentence_each_item(sentence, &sentence->hosts[0], sentence->texts[0], key_belongs);
}

bool reading_is_labelled(const Sentence *sentence)
{
    FigureInput options = reading_options(sentence);
    return figure_has_actor(&options, reading_host(sentence, 0)) &&
           figure_lists(&options, "labels", sentence->texts[0]);
}
