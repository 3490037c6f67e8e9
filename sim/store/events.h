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
    EVENT_GENERIC = 1 << 0,    /* g */
    EVENT_STRING = 1 << 1,     /* $ */
    EVENT_LIST = 1 << 2,       /* l */
    EVENT_SET = 1 << 3,        /* s */
    EVENT_HASH = 1 << 4,       /* h */
    EVENT_ZSET = 1 << 5,       /* z */
    EVENT_EXPIRED = 1 << 6,    /* x */
    EVENT_EVICTED = 1 << 7,    /* e */
    EVENT_STREAM = 1 << 8,     /* t */
    EVENT_MODULE = 1 << 9,     /* d */
    EVENT_ALL = (1 << 10) - 1, /* A */
    EVENT_NEW = 1 << 10,       /* n */
    EVENT_BY_KEY = 1 << 11,    /* K: __keyspace@ */
    EVENT_BY_NAME = 1 << 12,   /* E: __keyevent@ */
    EVENT_MISS = 1 << 13       /* m */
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

uint32_t events_read(Slice letters); /* ignores unknown letters */
void events_append_letters(uint32_t wanted, Text *out);
EventClass events_class_of(ValueType type);
/* With EVENT_ONCE, a command emits one event for a key, however many of its elements it changes. */
typedef enum EventTimes { EVENT_EACH, EVENT_ONCE } EventTimes;
void events_tell(KeyEvents *events, uint32_t database, EventClass class, const char *name,
                 Slice key, EventTimes times, Mem *mem);
void events_deinit(KeyEvents *events, Mem *mem);

#endif
