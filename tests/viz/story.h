/* story.h -- A Story is a trace that a test of the model writes record by record, without a simulator. A StoryView puts
 * any trace on a screen, for tests of the panels.
 *
 * A story begins with the hosts n1, n2, ... (node i lives on host i), which run as primaries without slots and know
 * each other. Times are in ms. */
#ifndef VIZ_STORY_H
#define VIZ_STORY_H

#include "sim/trace/record.h"
#include "sim/trace/state/state.h"
#include "sim/trace/trace.h"
#include "viz/panels/dock/tabs.h"
#include "viz/screens/lesson/screen.h"
#include "viz/screens/run/screen.h"

#define STORY_SETS_MAX 32

typedef struct Story {
    Trace *trace;
    uint32_t hosts, clients, requests;
    SimTime now;
    const char *sets[STORY_SETS_MAX]; /* ranges of slots by SlotsId */
    uint32_t set_count;
} Story;

Story story_open(uint32_t hosts, uint32_t node_timeout_ms);       /* at trace level 2 */
Story story_open_plain(uint32_t hosts, uint32_t node_timeout_ms); /* at trace level 1: no pings */
void story_close(Story *story);
/* Sets the time of the records that follow. */
void story_at(Story *story, uint64_t ms);
/* Appends a record of any type, and returns its seq. */
uint64_t story_record(Story *story, TraceType type, HostId host, TraceRecord record);

/* These set what the process on `host` believes of the node `peer`. */
void story_flags(Story *story, HostId host, NodeId peer, uint16_t flags);
void story_slots(Story *story, HostId host, NodeId peer, const char *ranges); /* "": no slots */
void story_epoch(Story *story, HostId host, NodeId peer, uint64_t epoch);
void story_follows(Story *story, HostId host, NodeId peer, NodeId primary);
void story_ping(Story *story, HostId host, NodeId peer, uint64_t ms); /* sent at `ms`, unanswered */
void story_pong(Story *story, HostId host, NodeId peer, uint64_t ms);
/* Makes all running processes believe that the node owns these slots with this epoch. */
void story_owner(Story *story, NodeId node, const char *ranges, uint64_t epoch);
/* Makes all running processes believe that the node is a replica of `primary`. */
void story_replica(Story *story, NodeId node, NodeId primary);
/* n1, n2 and n3 own a third of the slots each, with the epochs 1, 2 and 3. */
void story_three_primaries(Story *story);

void story_state(Story *story, HostId host, ClusterState state);
void story_states(Story *story, ClusterState state); /* sets it for all running processes */
void story_exit(Story *story, HostId host);
void story_start(Story *story, HostId host); /* the new process knows all peers again */
void story_freeze(Story *story, HostId host);
void story_thaw(Story *story, HostId host);
void story_cut(Story *story, uint32_t rule, const char *from, const char *to, bool oneway);
void story_heal(Story *story, uint32_t rule);
uint64_t story_suspected(Story *story, HostId host, NodeId peer); /* records PFAIL and SUSPECTED */
uint64_t story_failed(Story *story, HostId host, NodeId peer);
void story_promoted(Story *story, HostId host, const char *ranges, uint64_t epoch);

/* These record that a host imports or migrates a slot, and how many keys it holds in the slot. */
void story_opens(Story *story, HostId host, uint16_t slot, NodeId peer, bool importing);
void story_keys(Story *story, HostId host, uint16_t slot, uint32_t keys);
/* n1 moves slot 324 to n2: 13 keys are left and 20 have arrived. */
void story_moves_slot(Story *story);
void story_closes(Story *story, HostId host, uint16_t slot, bool importing);

/* These add a client machine after all nodes, and record a request with its reply: "+OK", "-ERR ...", "connection
 * closed", or "" for none yet. */
HostId story_client(Story *story, const char *name, const char *zone);
void story_request(Story *story, HostId client, HostId to, const char *command, const char *reply);

/* Appends a narration record; `type` is TRACE_TITLE, TRACE_STEP or TRACE_SAY. */
void story_note(Story *story, TraceType type, const char *text);
void story_asks(Story *story, const char *question, const char *choices, uint8_t answer);

/* Returns the model of the records so far, at this time. The caller frees it with model_deinit. */
Model story_model(const Story *story, uint64_t ms);

/* All that is needed to draw the run screen of a trace: the model at one moment, the screen, and the draw list. */
typedef struct StoryView {
    const Trace *trace;
    Model model;
    UiState ui; /* nothing selected, no mouse */
    RunIndex index;
    TextMetrics metrics;
    TabsUi tabs;
    LessonScreen lesson;
    RunScreen screen;
    DrawList list;
} StoryView;

void story_view_open(StoryView *view, const Trace *trace, float width, float height);
/* Moves the model to a time, and clears the draw list. */
void story_view_seek(StoryView *view, SimTime time);
/* These move to a time and draw the run screen. The list then has the whole window, the stage, or a tab of the side
 * panel. A tab that is a Content gives one text for each item and each value, however long it is. */
void story_view_frame(StoryView *view, SimTime time);
void story_view_stage(StoryView *view, SimTime time);
void story_view_tab(StoryView *view, DockTab tab, SimTime time);
void story_view_close(StoryView *view);

#endif
