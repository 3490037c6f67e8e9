/* events.h -- This module queues keyspace notifications (redis-server 7.0: notify.c). The store cannot reach clients,
 * so code that changes a key adds an event here, and sim/server/pubsub/notify.c publishes it. Events of classes that
 * notify-keyspace-events does not enable are dropped. */
#ifndef STORE_EVENTS_H
#define STORE_EVENTS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/store/value.h"

/* The classes of notify-keyspace-events with their letters, in the order in which CONFIG GET prints them. */
typedef enum EventClass {
    EVENT_GENERIC = 1 << 0,    /* letter g of notify-keyspace-events */
    EVENT_STRING = 1 << 1,     /* letter $ of notify-keyspace-events */
    EVENT_LIST = 1 << 2,       /* letter l of notify-keyspace-events */
    EVENT_SET = 1 << 3,        /* letter s of notify-keyspace-events */
    EVENT_HASH = 1 << 4,       /* letter h of notify-keyspace-events */
    EVENT_ZSET = 1 << 5,       /* letter z of notify-keyspace-events */
    EVENT_EXPIRED = 1 << 6,    /* letter x of notify-keyspace-events */
    EVENT_EVICTED = 1 << 7,    /* letter e of notify-keyspace-events */
    EVENT_STREAM = 1 << 8,     /* letter t of notify-keyspace-events */
    EVENT_MODULE = 1 << 9,     /* letter d of notify-keyspace-events */
    EVENT_ALL = (1 << 10) - 1, /* letter A of notify-keyspace-events */
    EVENT_NEW = 1 << 10,       /* letter n of notify-keyspace-events */
    EVENT_BY_KEY = 1 << 11,    /* letter K: publish on the __keyspace@ channels */
    EVENT_BY_NAME = 1 << 12,   /* letter E: publish on the __keyevent@ channels */
    EVENT_MISS = 1 << 13       /* letter m of notify-keyspace-events */
} EventClass;

typedef struct KeyEvent {
    const char *name; /* a static string, such as "set" */
    Blob key;
    uint32_t database;
} KeyEvent;

typedef struct KeyEvents {
    uint32_t wanted; /* the enabled EventClass bits */
    ARRAY_OF(KeyEvent) told;
} KeyEvents;

uint32_t events_read(Slice letters); /* parses notify-keyspace-events; ignores unknown letters */
void events_append_letters(uint32_t wanted, Text *out);
EventClass events_class_of(ValueType type);
/* With EVENT_ONCE, a command emits one event for a key, however many of its elements it changes. */
typedef enum EventTimes { EVENT_EACH, EVENT_ONCE } EventTimes;
void events_tell(KeyEvents *events, uint32_t database, EventClass class, const char *name,
                 Slice key, EventTimes times, Mem *mem);
void events_deinit(KeyEvents *events, Mem *mem);

#endif
