/* conn_table.c -- This hash table finds the record of a connection by its number (conns.h).
 *
 * Numbers are never reused, but records are, so memory grows with the open connections, not with all that a run has
 * had. The hash chains run through the records. Record 0 stands for every connection that has ended. */
#include "sim/world/world.h"

#define BUCKETS_MIN 64u

static uint32_t *bucket_of(const Sim *sim, uint32_t number)
{
    return &sim->conn_buckets.items[number & (sim->conn_buckets.count - 1)];
}

uint32_t conns_place(const Sim *sim, uint32_t number)
{
    uint32_t place = sim->conn_buckets.count > 0 ? *bucket_of(sim, number) : 0;
    while (place > 0 && sim->conns.items[place].number != number)
        place = sim->conns.items[place].next;
    return place;
}

Conn *conns_at(Sim *sim, uint32_t conn)
{
    SIM_ASSERT(conn > 0 && conn <= sim->conn_count);
    return &sim->conns.items[conns_place(sim, conn)];
}

static void link_record(Sim *sim, uint32_t place)
{
    uint32_t *bucket = bucket_of(sim, sim->conns.items[place].number);
    sim->conns.items[place].next = *bucket;
    *bucket = place;
}

static void grow_buckets(Sim *sim)
{
    uint32_t count = sim->conn_buckets.count > 0 ? 2 * sim->conn_buckets.count : BUCKETS_MIN;
    array_reserve(sim->mem, &sim->conn_buckets, count);
    sim->conn_buckets.count = count;
    for (uint32_t i = 0; i < count; i++) sim->conn_buckets.items[i] = 0;
    for (uint32_t place = 1; place < sim->conns.count; place++)
        if (sim->conns.items[place].number > 0) link_record(sim, place);
}

uint32_t conns_add_record(Sim *sim, const Conn *conn)
{
    uint32_t place = idpool_take(&sim->conn_ids);
    if (2 * place >= sim->conn_buckets.count) grow_buckets(sim);
    array_reserve(sim->mem, &sim->conns, place + 1);
    if (place >= sim->conns.count) sim->conns.count = place + 1;
    sim->conns.items[place] = *conn;
    sim->conns.items[place].number = ++sim->conn_count;
    link_record(sim, place);
    return sim->conn_count;
}

void conns_remove_record(Sim *sim, uint32_t number)
{
    uint32_t *link = bucket_of(sim, number);
    while (sim->conns.items[*link].number != number) link = &sim->conns.items[*link].next;
    uint32_t place = *link;
    *link = sim->conns.items[place].next;
    sim->conns.items[place] = (Conn){.near = LINK_NONE, .far = LINK_NONE};
    idpool_give(&sim->conn_ids, place, sim->mem);
}
