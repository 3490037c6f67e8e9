/* dock.h -- the tabs of the dock, one file each.
 *
 * Each draws into `rect`, the dock without its tab bar, and reads model and ui only. */
#ifndef PANELS_DOCK_DOCK_H
#define PANELS_DOCK_DOCK_H

#include "viz/panels/dock/tabs.h"
#include "viz/scene/panel.h"
#include "viz/ui/control.h"
#include "viz/ui/table.h"

/* follow.c: fills in what nobody has chosen, tab and node; returns the reason for the node. */
const char *dock_follow(const Model *model, UiState *ui);

/* The whole dock with its tab bar into `rect` (which scene_dock_rect gives). */
void dock_draw(const Scene *scene, Rect rect);
#define DOCK_TAB_BAR 40.0f

void dock_inspector(const Scene *scene, Rect rect);               /* inspector.c */
void dock_message(const Scene *scene, Rect rect, uint64_t seq);   /* message.c: in its place */
void dock_client(const Scene *scene, Rect rect, HostId client);   /* client.c: the same */
void dock_program(const Scene *scene, Rect rect, HostId program); /* program.c: a real client */
void dock_why(const Scene *scene, Rect rect);                     /* why.c */
void dock_agreement(const Scene *scene, Rect rect);               /* agreement.c */
void dock_metrics(const Scene *scene, Rect rect);                 /* metrics.c */
/* service.c: what clients get. False: nobody has worked in the last minute, and no slots move. */
#define DOCK_SERVICE_HEIGHT 180.0f
bool dock_has_service(const Scene *scene);
void dock_service(const Scene *scene, Rect rect);
#define DOCK_PAGE_ROWS 3u /* one turn of the wheel: all clients, each of them, the cluster's side */
void dock_service_caption(const Scene *scene, Text *out);
void dock_measures(const Scene *scene, Rect rect); /* each client, node and slot */
void dock_requests(const Scene *scene, Rect rect); /* requests.c */
void dock_source(const Scene *scene, Rect rect);   /* source.c */
void dock_commands(const Scene *scene, Rect rect); /* commands.c */
void dock_sequence(const Scene *scene, Rect rect); /* sequence.c */
void dock_events(const Scene *scene, Rect rect);   /* events.c */
void dock_log(const Scene *scene, Rect rect);      /* log.c */

/* chain.c: the causes of one event. Returns the y below it. */
#define CHAIN_HEIGHT_MAX 600.0f
float dock_chain(const Scene *scene, Rect rect);

/* bars.c */
Rect dock_take_bottom_bar(Rect *rect);
Rect dock_take_toolbar(Rect *rect);
/* A button at the right end of a bar, which keeps the rest. */
void dock_button(const Scene *scene, Rect *bar, const char *title, ControlState state,
                 Action action);
void dock_routine_button(const Scene *scene, Rect *bar);
/* Takes the bottom of a tab for the chosen message and its buttons. Without one it shows the progress
 * of the search, which may be NULL, or else the hint. */
void dock_message_bar(const Scene *scene, Rect *rect, const RecordSearch *search, const char *hint);

/* A sentence in the middle of a tab that has nothing to show. */
void dock_sentence(const Scene *scene, Rect rect, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* A table that fills a tab. */
void dock_table(const Scene *scene, Rect rect, const TableColumn *columns, const TableTexts *texts);
/* What stands at the right of the tab bar: "n5  10.0.0.5:6379", "2 factions". */
void dock_caption(const Scene *scene, Text *out);

/* Greek letter of a faction, "" beyond the sixth. */
const char *dock_faction_letter(uint32_t faction);

/* Inspector, Agreement, Why? and the other tabs. */
void scene_dock(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics);
/* The tab of the dock under a point, -1. */
int scene_dock_tab_at(const UiState *ui, const Layout *layout, const TextMetrics *metrics,
                      Point at);
/* The tab that is shown: the one opened, or the one that tells of what happens now. */
DockTab scene_dock_tab(const Model *model, const UiState *ui);
/* Where the dock stands now: empty when it is hidden. */
Rect scene_dock_rect(const UiState *ui, const Layout *layout);
/* A tab that needs much room also takes that of the slot map. */
bool scene_dock_is_tall(const UiState *ui);
/* The button that opens the hidden dock; empty if there is none. */
Rect scene_dock_opener(const UiState *ui, const Layout *layout);
/* Adds what can be clicked in the dock (DockAction). */
void scene_dock_hits(const Model *model, const UiState *ui, const Layout *layout,
                     const TextMetrics *metrics, HitList *hits);

#endif
