/* describe.c -- puts the statements of the sequence figure's description in the order of time; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "viz/figures/input/describe.h"

#include <stdio.h>

const char *sequence_name(const Sequence *self, uint32_t track)
{
    return describe_host(self->input->model, self->tracks[track].host);
}

void sequence_state(const Sequence *self, Instant at, Statement statement)
{
    if (!self->instants) return;
    Description *description = &self->diagram->description;
    description_add(description, statement);
    StoredStatement *items = description->statements.items;
    uint32_t place = description->statements.count - 1;
    /* Statements without a time belong to other topics, so their place among the events does not matter. */
    while (self->instants->count <= place) array_push(NULL, self->instants, INSTANT_NEVER);
    StoredStatement added = items[place];
    Instant *instants = self->instants->items;
    for (; place > 0 && instant_is_before(at, instants[place - 1]); place--) {
        items[place] = items[place - 1];
        instants[place] = instants[place - 1];
    }
    items[place] = added;
    instants[place] = at;
}

void sequence_state_event(const Sequence *self, const Track *track, Instant at, const char *format,
                          ...)
{
    Text verb = {0};
    va_list arguments;
    va_start(arguments, format);
    text_vappend(&verb, format, arguments);
    va_end(arguments);
    sequence_state(self, at,
                   (Statement){TOPIC_EVENTS, describe_host(self->input->model, track->host),
                               .verb = verb.chars});
    text_deinit(&verb);
}

void sequence_state_start(const Sequence *self, const Track *track, const char *verb,
                          const char *plural, const char *object)
{
    sequence_state(self, INSTANT_NEVER,
                   (Statement){TOPIC_KEYS, describe_host(self->input->model, track->host), verb,
                               plural, object, .tail = "at first"});
}

void sequence_state_flight(const Sequence *self, Transfer flight, const char *what, bool is_quoted)
{
    char verb[2 * EXCHANGE_LABEL_SIZE];
    snprintf(verb, sizeof(verb), is_quoted ? "sends \"%s\" to" : "sends %s to", what);
    const char *tail = NULL;
    if (!self->tracks[flight.to].is_unknown) {
        bool has_arrived = sequence_has_passed(self, flight.arrived);
        if (sequence_cut(self, flight.from, flight.to, flight.sent))
            tail = has_arrived ? ", which arrives only after the network cut"
                               : ", but a network cut stops it";
        else if (!has_arrived) tail = ", but it has not arrived";
    }
    sequence_state(self, flight.sent,
                   (Statement){TOPIC_EVENTS, sequence_name(self, flight.from), verb, NULL,
                               sequence_name(self, flight.to), tail,
                               sequence_message(flight.sent, flight.to)});
}
