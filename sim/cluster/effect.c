/* effect.c -- the list of wishes that a step appends to. */
#include "sim/cluster/effect.h"

#include "sim/trace/record.h"

void effect_list_deinit(EffectList *out)
{
    for (uint32_t i = 0; i < out->record_texts.count; i++) text_deinit(&out->record_texts.items[i]);
    array_deinit(out->mem, &out->record_texts);
    array_deinit(out->mem, &out->items);
    array_deinit(out->mem, &out->records);
    array_deinit(out->mem, &out->stamps);
}

void effect_push(NodeEnv *env, Effect effect)
{
    array_push(env->out->mem, &env->out->items, effect);
}

/* The caller fills it in, in place: a struct that was just written in parts is slow to copy. */
static inline Effect *add_effect(EffectList *out, EffectKind kind)
{
    array_reserve(out->mem, &out->items, out->items.count + 1);
    Effect *effect = &out->items.items[out->items.count++];
    *effect = (Effect){.kind = kind};
    return effect;
}

TraceRecord *effect_note(NodeEnv *env, uint32_t type)
{
    EffectList *out = env->out;
    array_reserve(out->mem, &out->records, out->records.count + 1);
    /* The world follows roles and synchronizations at every level, to know which replica has the only copy. */
    bool is_wanted = trace_type_level((TraceType)type) <= env->level ||
                     type == TRACE_ROLE_CHANGED || type == TRACE_REPL_SYNCED ||
                     (env->tells_offset && type == TRACE_SELF_OFFSET);
    if (!is_wanted) return &out->records.items[out->records.count]; /* the next call reuses it */
    add_effect(out, EFFECT_RECORD)->u.index = out->records.count;
    TraceRecord *record = &out->records.items[out->records.count++];
    *record = (TraceRecord){.type = (uint16_t)type};
    return record;
}

void effect_send(NodeEnv *env, PeerRef ref, MsgId msg)
{
    Effect *effect = add_effect(env->out, EFFECT_SEND);
    effect->ref = ref;
    effect->u.msg = msg;
}

void effect_answer(NodeEnv *env, LinkId link, MsgId msg)
{
    effect_push(env, (Effect){.kind = EFFECT_SEND_LINK, .link = link, .u.msg = msg});
}

void effect_link_open(NodeEnv *env, PeerRef ref, AddrId addr)
{
    Effect *effect = add_effect(env->out, EFFECT_LINK_OPEN);
    effect->ref = ref;
    effect->addr = addr;
}

void effect_link_close(NodeEnv *env, LinkId link)
{
    effect_push(env, (Effect){.kind = EFFECT_LINK_CLOSE, .link = link});
}

void effect_link_overflow(NodeEnv *env, LinkId link, NodeId peer, uint64_t bytes)
{
    effect_push(
        env, (Effect){.kind = EFFECT_LINK_CLOSE, .link = link, .node = peer, .u.buffered = bytes});
}
