/* relation.c -- see relation.h. */
#include "viz/figures/input/relation.h"

void relation_state(Diagram *diagram, const FigureInput *input, Relation relation)
{
    relation_state_with(diagram, input, relation, "%s", "");
}

void relation_state_with(Diagram *diagram, const FigureInput *input, Relation relation,
                         const char *format, ...)
{
    Text tail = {0};
    va_list arguments;
    va_start(arguments, format);
    text_vappend(&tail, format, arguments);
    va_end(arguments);
    const char *object =
        relation.object == HOST_NONE ? NULL : describe_host(input->model, relation.object);
    description_add(&diagram->description,
                    (Statement){relation.topic, describe_host(input->model, relation.subject),
                                relation.verb, relation.plural, object, tail.chars,
                                relation.message});
    text_deinit(&tail);
}

void relation_state_flag(Diagram *diagram, const FigureInput *input, HostId host, const char *flag)
{
    relation_state_with(
        diagram, input,
        (Relation){TOPIC_KEYS, host, "is marked", "are marked", .object = HOST_NONE}, "%s", flag);
}

void relation_state_cut(Diagram *diagram, const FigureInput *input, HostId host, HostId other,
                        uint64_t message)
{
    relation_state(
        diagram, input,
        (Relation){TOPIC_NETWORK, host, "is cut off from", "are cut off from", other, message});
}
