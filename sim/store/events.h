/* events.h -- keyspace notifications: what has happened to which key (redis-server 7.0: notify.c).
 *
 * Whoever changes a key tells the keyspace; sim/server/pubsub/notify.c takes the events out and publishes
 * them. Nothing is kept of classes that notify-keyspace-events does not ask for. */
#ifndef STORE_EVENTS_H
#define STORE_EVENTS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/store/value.h"

/* The letters of the directive, in the order in which CONFIG GET tells them. */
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
    const char *name; /* "set"; lives as long as the program */
    Blob key;
    uint32_t database;
} KeyEvent;

typedef struct KeyEvents {
    uint32_t wanted; /* EventClass */
    ARRAY_OF(KeyEvent) told;
} KeyEvents;

uint32_t events_read(Slice letters); /* letters that are none are passed over */
void events_append_letters(uint32_t wanted, Text *out);
EventClass events_class_of(ValueType type);
/* EVENT_ONCE: a command tells once of a key, however many of its elements it changes. */
typedef enum EventTimes { EVENT_EACH, EVENT_ONCE } EventTimes;
void events_tell(KeyEvents *events, uint32_t database, EventClass class, const char *name,
                 Slice key, EventTimes times, Mem *mem);
void events_deinit(KeyEvents *events, Mem *mem);

#endif
