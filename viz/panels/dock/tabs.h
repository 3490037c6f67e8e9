/* tabs.h -- This header defines the state of the tabs Sequence, Events, Why? and Log.
 * The app owns the state and updates it before a frame (viz/screens/run/control/tabs.h); the tabs only draw it. */
#ifndef PANELS_DOCK_TABS_H
#define PANELS_DOCK_TABS_H

#include "viz/scene/actions.h"
#include "viz/scene/record_search.h"

#define SEQUENCE_LANES_MAX 5u
#define SEQUENCE_RECORDS   96u /* most records drawn before the moment shown, and after it */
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
    HostList selected; /* the hosts selected for the Sequence tab; the first is UiState.selected */
    /* The hosts in the sequence figure: those selected, both ends of the selected message, and the peers of a node that
     * is selected alone. */
    HostList lanes;
    bool hides_routine; /* hide heartbeats, replication traffic and the requests of workloads */
    RecordSearch search;
} SequenceUi;

typedef struct EventsUi {
    EditLine filter;
    bool has_focus;
    bool shows_routine; /* unlike the sequence, the list hides routine traffic at first */
    uint64_t top;       /* the record in the event list's first row; 0: the list follows playback */
    const TraceState *names; /* supplies the names of hosts, nodes and slot sets in the list */
    RecordSearch search;
} EventsUi;

typedef enum RepairStatus {
    REPAIRS_NOT_NEEDED,
    /* The proposed repairs are simulated only on a click, because that would interrupt playback or take long. */
    REPAIRS_ON_REQUEST,
    REPAIRS_PENDING,
    REPAIRS_DONE
} RepairStatus;

typedef struct WhyUi {
    const struct Diagnosis *diagnosis; /* NULL if there is none yet */
    /* The diagnosis with its repairs, once they are done. It may be older, as long as the findings are the same. */
    const struct Diagnosis *tested;
    RepairStatus repairs;
    bool is_slow; /* the diagnosis takes long, so it is updated only while playback is paused */
} WhyUi;

typedef enum LogTabStatus { LOG_TAB_READY, LOG_TAB_PENDING, LOG_TAB_UNAVAILABLE } LogTabStatus;

typedef struct LogUi {
    /* The selected node's server log, or NULL. It may have lines from after the moment shown. */
    const struct ServerLog *log;
    LogTabStatus status;
} LogUi;

struct TabsUi {
    SequenceUi sequence;
    EventsUi events;
    WhyUi why;
    LogUi log;
};

/* The sentence of a record in the event list, without its time. */
void dock_event_text(const TraceRecord *record, const TraceState *names, const RunIndex *index,
                     Text *out);

#endif
