/* compact_paths.c -- draws the chain key -> slot -> owner -> replicas in one line; see compact.h. */
#include "viz/figures/cluster/compact.h"

#include "viz/figures/cluster/describe.h"

#define PATH_ROW   29.0F
#define PATH_NODE  27.0F
#define PATH_KEY   120.0F
#define PATH_SLOT  92.0F
#define PATH_ARROW 24.0F
#define PATH_WORD  52.0F

static bool has_key(const Cluster *cluster, const SubjectKey *key, HostId host)
{
    return watched_state(&cluster->input->index->watched, trace_text(key->name.chars), host,
                         cluster->model->state.seq)
        .exists;
}

static void append_arrow(Diagram *diagram, Rect *row)
{
    Rect room = rect_inset(rect_take_left(row, PATH_ARROW), 3, 0);
    Point ends[] = {{room.x, rect_center(room).y}, {rect_right(room), rect_center(room).y}};
    diagram_arrow(diagram, 0, ends, 2, (ArrowStyle){diagram->colors.text2, .width = 2});
}

/* Appends an arrow and a node to the row, followed by `word` or, without one, by the node's address. */
static void append_node(const Cluster *cluster, HostId host, const char *word, Rect *row)
{
    Diagram *diagram = cluster->diagram;
    TextStyle style = {TEXT_SIZE_DENSE, .align = ALIGN_CENTER, .width = PATH_WORD};
    NodeLook look = figure_node_look(cluster->model, host);
    float width = diagram_node_width(diagram, look, PATH_NODE);
    look.hides_badge = true; /* a status badge would cover the text above this row */
    Remarks process = remark_on_node(cluster->input, host, ABOUT_PROCESS);
    if (process.count > 0) word = process.items[0].forms[0].chars;
    if (PATH_ARROW + width + PATH_WORD > row->w) return;
    append_arrow(diagram, row);
    diagram_node(diagram, look, rect_center(rect_take_left(row, width)), PATH_NODE);
    Point at = rect_center(rect_take_left(row, PATH_WORD));
    cluster_describe_note(diagram, look.name, word ? word : "");
    if (word) figure_draw_plate(diagram, host, at, style, word);
    else figure_draw_address(diagram, cluster->input, host, at, style);
}

/* Draws the chain key -> slot -> owner. After a failed command it hides stored data, which would look like a result. */
static void draw_path(const Cluster *cluster, const SubjectKey *key, Rect row)
{
    const TerminalHops *command = &cluster->input->terminal->command;
    bool shows_data =
        command->count == 0 || command->hops[command->count - 1].result == TERMINAL_RESULT_OK;
    Diagram *diagram = cluster->diagram;
    HostId owner = cluster->model->holder_host[key->slot];
    if (command->count > 1 && command->hops[command->count - 2].result == TERMINAL_RESULT_ASK)
        owner = command->hops[command->count - 1].host;
    KeyLook look = {owner, key->name.chars, key->name.chars, .size = TEXT_SIZE_DENSE,
                    .state = shows_data && has_key(cluster, key, owner) ? KEY_SHOWN : KEY_ABSENT};
    diagram_focus(diagram, true);
    diagram_key(diagram, look, rect_inset(rect_take_left(&row, PATH_KEY), 0, 3));
    append_arrow(diagram, &row);
    diagram_label(diagram, rect_center(rect_take_left(&row, PATH_SLOT)),
                  (TextStyle){TEXT_SIZE_DENSE, WEIGHT_BOLD, .align = ALIGN_CENTER}, "slot %u",
                  key->slot);
    if (owner == HOST_NONE) return;
    description_add_text(&diagram->description, TOPIC_KEYS,
                         "%s belongs to slot %u, which leads to %s.", key->name.chars, key->slot,
                         describe_host(cluster->model, owner));
    append_node(cluster, owner, NULL, &row);
    for (uint32_t i = 0; shows_data && i < cluster->model->hosts.count; i++) {
        if (cluster_primary_of(cluster, (HostId)i) == owner && has_key(cluster, key, (HostId)i))
            append_node(cluster, (HostId)i,
                        compact_is_stale(cluster, key, (HostId)i) ? "stale" : "copy", &row);
    }
}

void compact_draw_only_path(const Cluster *cluster, Rect row)
{
    const FigureSubject *subject = &cluster->input->terminal->subject;
    for (uint32_t i = 0; cluster->has_bar && subject->pin_count == 1 && i < subject->key_count;
         i++) {
        if (subject->keys[i].is_pinned)
            draw_path(cluster, &subject->keys[i], (Rect){row.x, row.y - 3, row.w, PATH_ROW});
    }
}

bool compact_draw_paths(const Cluster *cluster)
{
    const FigureTerminal *terminal = cluster->input->terminal;
    const TerminalHop *hop = &terminal->command.hops[0];
    Rect room = cluster->area, headline = rect_take_top(&room, PATH_ROW);
    uint32_t count = 0;
    if (terminal->revealed || terminal->command.count == 0 || hop->slot == SLOT_COUNT ||
        hop->result == TERMINAL_RESULT_REFUSED ||
        !state_in_cluster(cluster_process(cluster, hop->host)) ||
        cluster_host_model(cluster, hop->host)->is_apart)
        return false;
    for (uint32_t i = 0; i < terminal->subject.key_count && room.h >= PATH_ROW; i++) {
        if (!terminal->subject.keys[i].is_pinned) continue;
        draw_path(cluster, &terminal->subject.keys[i], rect_take_top(&room, PATH_ROW));
        count++;
    }
    if (count > 0) compact_draw_hop_pills(cluster, headline);
    return count > 0;
}
