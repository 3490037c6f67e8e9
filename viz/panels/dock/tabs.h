/* tabs.h -- This header defines the state of the tabs Sequence, Events, Why? and Log, and the actions of clicks in the
 * dock. The app owns the state and updates it before a frame (viz/app/tabs.h); the tabs only draw it. */
#ifndef PANELS_DOCK_TABS_H
#define PANELS_DOCK_TABS_H

#include "viz/scene/scene.h"
#include "viz/scene/record_search.h"

#define SEQUENCE_LANES_MAX 5u
#define SEQUENCE_RECORDS   96u /* records on each side of the cursor; no more fit */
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
    /* The selected hosts, both ends of the selected message, and the peers of a node that is selected alone. */
    HostList lanes;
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
    /* Testing the repairs would interrupt playback or take long, so the user must request it. */
    REPAIRS_ON_REQUEST,
    REPAIRS_PENDING,
    REPAIRS_DONE
} RepairStatus;

typedef struct WhyUi {
    const struct Diagnosis *diagnosis; /* NULL if there is none yet */
    RepairStatus repairs;
    bool is_slow; /* the diagnosis is slow, so it is updated only while paused */
} WhyUi;

typedef enum LogTabStatus { LOG_TAB_READY, LOG_TAB_PENDING, LOG_TAB_UNAVAILABLE } LogTabStatus;

typedef struct LogUi {
    /* The selected node's log, or NULL. It may extend beyond the cursor. */
    const struct ServerLog *log;
    LogTabStatus status;
} LogUi;

struct TabsUi {
    bool hides_routine; /* hide the records for which traffic_is_routine is true */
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
    DOCK_ACTION_MESSAGE, /* the MSG_SENT record of a message to select */
    DOCK_ACTION_STEP,    /* 1 or -1: to the next or previous message of the sequence */
    DOCK_ACTION_FILTER,
    DOCK_ACTION_EVENT, /* the record to go to */
    DOCK_ACTION_FOLLOW,
    DOCK_ACTION_TEST,   /* test the repairs */
    DOCK_ACTION_SCROLL, /* scroll the Why? tab: 1 is down, -1 up */
    DOCK_ACTION_FAULT   /* the delay of the chosen message; 0 drops it */
} DockAction;

/* The sentence of a record in the event list, without its time. */
void dock_event_text(const TraceRecord *record, const TraceState *names, const RunIndex *index,
                     Text *out);

#endif
