/* tabs.h -- the state of the tabs Sequence, Events, Why? and Log, and what a click in the dock can do.
 *
 * The app owns the state and updates it before a frame (viz/app/tabs.h); the tabs only draw it. */
#ifndef PANELS_DOCK_TABS_H
#define PANELS_DOCK_TABS_H

#include "viz/scene/scene.h"
#include "viz/scene/record_search.h"

#define SEQUENCE_LANES_MAX 5u
#define SEQUENCE_RECORDS   96u /* on each side of the cursor; no more fit */
#define EVENT_ROWS_MAX     64u

typedef struct HostList {
    HostId items[SEQUENCE_LANES_MAX];
    uint32_t count;
} HostList;

static inline bool host_list_has(const HostList *list, HostId host)
{
    for (uint32_t i = 0; i < list->count; i++) {
        if (list->items[i] == host) return true;
    }
    return false;
}

typedef struct SequenceUi {
    HostList selected; /* the first is UiState.selected */
    HostList lanes;    /* those, the ends of the chosen message, and the peers of a single node */
    RecordSearch search;
} SequenceUi;

typedef struct EventsUi {
    EditLine filter;
    bool has_focus;
    uint64_t top;            /* the record in the first row; 0: the list follows the cursor */
    const TraceState *names; /* knows all hosts, nodes and slot sets that the list can name */
    RecordSearch search;
} EventsUi;

typedef enum RepairStatus {
    REPAIRS_NOT_NEEDED,
    REPAIRS_ON_REQUEST, /* a test would interrupt playback, or take long */
    REPAIRS_PENDING,
    REPAIRS_DONE
} RepairStatus;

typedef struct WhyUi {
    const struct Diagnosis *diagnosis; /* NULL: there is none yet */
    RepairStatus repairs;
    bool is_slow; /* it is updated only in a pause */
} WhyUi;

typedef enum LogTabStatus { LOG_TAB_READY, LOG_TAB_PENDING, LOG_TAB_UNAVAILABLE } LogTabStatus;

typedef struct LogUi {
    const struct ServerLog *log; /* of the selected node; it may go beyond the cursor. NULL: none */
    LogTabStatus status;
} LogUi;

struct TabsUi {
    bool hides_routine; /* traffic_is_routine */
    SequenceUi sequence;
    EventsUi events;
    WhyUi why;
    LogUi log;
};

/* The actions of hits in the dock, with their arguments. */
typedef enum DockAction {
    DOCK_ACTION_TAB = 1, /* a DockTab */
    DOCK_ACTION_TERMINAL,
    DOCK_ACTION_ROUTINE,
    DOCK_ACTION_HOST,    /* a HostId to add to the selection, or to remove */
    DOCK_ACTION_MESSAGE, /* its MSG_SENT */
    DOCK_ACTION_STEP,    /* 1 or -1: to the next or previous message of the sequence */
    DOCK_ACTION_FILTER,
    DOCK_ACTION_EVENT, /* a record */
    DOCK_ACTION_FOLLOW,
    DOCK_ACTION_TEST,   /* of repairs */
    DOCK_ACTION_SCROLL, /* of Why?: 1 down, -1 up */
    DOCK_ACTION_FAULT   /* the delay of the chosen message; 0 drops it */
} DockAction;

/* The sentence of a record in the event list, without its time. */
void dock_event_text(const TraceRecord *record, const TraceState *names, const RunIndex *index,
                     Text *out);

#endif
