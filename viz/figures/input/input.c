/* input.c -- see input.h. */
#include "viz/figures/input/input.h"

#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/figures/input/options.h"
#include "viz/model/exits.h"
#include "viz/ui/rect.h"
#include "viz/scene/request_path.h"

#include <string.h>

#define HIGHLIGHT_SPAN     SIM_SEC                /* how long a change stays highlighted */
#define MESSAGE_SPAN       ((SimSpan)4 * SIM_SEC) /* how long a request stays drawn */
#define NARROW_WIDTH       900.0f
#define ACTIVE_RECORDS_MAX 64u /* most records per type searched for a beat's active nodes */

/* --- the area --- */

Rect figure_frame(Rect area)
{
    return rect_inset(area, -FIGURE_BLEED, -8);
}

bool figure_is_portrait(const FigureInput *input)
{
    return input->area.h > input->area.w;
}

bool figure_is_narrow(const FigureInput *input)
{
    return input->area.w < NARROW_WIDTH;
}

/* --- actors --- */

bool figure_is_client(const FigureInput *input, HostId host)
{
    const TraceState *state = &input->model->state;
    return host < state->hosts.count && state->hosts.items[host].status == PROCESS_NEVER;
}

bool figure_has_node(const FigureInput *input, uint32_t host)
{
    return figure_has_actor(input, (HostId)host) && !figure_is_client(input, (HostId)host);
}

HostId figure_first_client(const FigureInput *input)
{
    HostId actors[256];
    uint32_t count = figure_actors(input, actors, ARRAY_LENGTH(actors));
    for (uint32_t i = 0; i < count; i++) {
        if (figure_is_client(input, actors[i])) return actors[i];
    }
    return HOST_NONE;
}

uint32_t figure_client_weight(const FigureInput *input, HostId client)
{
    TraceRecord last = records_last_of(figure_records(input, TRACE_WORKLOAD_WEIGHT, 0), client);
    return last.seq > 0 ? last.u.WORKLOAD_WEIGHT.weight : 1;
}

HostId figure_host_named(const FigureInput *input, TraceText name)
{
    const TraceState *state = &input->model->state;
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (trace_text_equal(name, trace_text(state->hosts.items[host].name))) return (HostId)host;
    }
    return HOST_NONE;
}

bool figure_has_actor(const FigureInput *input, HostId host)
{
    return host < input->model->state.hosts.count && bitset_has(input->actors, host);
}

/* Adds all current nodes of each cluster in the option `cluster` to the actors, including nodes that joined later. */
static void add_members(FigureInput *input)
{
    const Model *model = input->model;
    TraceText rows = input->rows;
    PictureRow row;
    while (figure_take_option(&rows, "cluster", &row)) {
        uint64_t member = picture_number(&row, 1, HOSTS_MAX - 1);
        uint16_t cluster =
            member < model->hosts.count ? model->hosts.items[member].cluster : CLUSTER_NONE;
        for (uint32_t host = 0; cluster != CLUSTER_NONE && host < model->hosts.count; host++) {
            if (model->hosts.items[host].cluster == cluster) bitset_add(input->actors, host);
        }
    }
}

static void find_actors(FigureInput *input)
{
    const TraceState *state = &input->model->state;
    TraceText rows = input->rows;
    PictureRow row;
    bool has_node = false, has_any = false;
    while (figure_take_option(&rows, "actor", &row)) {
        HostId host = (HostId)picture_number(&row, 1, HOSTS_MAX - 1);
        bitset_add(input->actors, host);
        has_any = true;
        has_node = has_node || !figure_is_client(input, host);
    }
    for (uint32_t host = 0; host < state->hosts.count; host++) {
        if (figure_is_client(input, (HostId)host) ? !has_any : !has_node)
            bitset_add(input->actors, host);
    }
}

uint32_t figure_actors(const FigureInput *input, HostId *actors, uint32_t most)
{
    uint64_t written[BITSET_WORDS_HOSTS] = {0};
    uint32_t count = 0, hosts = input->model->state.hosts.count;
    TraceText rows = input->rows;
    PictureRow row;
    while (count < most && figure_take_option(&rows, "actor", &row)) {
        HostId host = (HostId)picture_number(&row, 1, HOSTS_MAX - 1);
        if (host >= hosts || bitset_has(written, host)) continue;
        bitset_add(written, host);
        actors[count++] = host;
    }
    for (uint32_t host = 0; host < hosts && count < most; host++) {
        if (bitset_has(input->actors, host) && !bitset_has(written, host))
            actors[count++] = (HostId)host;
    }
    return count;
}

/* --- focus --- */

/* Whether `word` occurs in the sentence as a whole word between two `mark` characters, such as backticks. If `alone`,
 * nothing else may stand between them. */
static bool has_marked(TraceText sentence, char mark, const char *word, bool alone)
{
    size_t size = strlen(word);
    bool is_inside = false;
    for (uint32_t i = 0; size > 0 && i + size + 1 < sentence.size; i++) {
        char before = sentence.chars[i], after = sentence.chars[i + size + 1];
        if (before == mark) is_inside = !is_inside;
        bool is_whole = (before == mark || (!alone && before == ' ')) &&
                        (after == mark || (!alone && after == ' '));
        if (is_inside && is_whole && memcmp(sentence.chars + i + 1, word, size) == 0) return true;
    }
    return false;
}

bool figure_names(const FigureInput *input, const char *word)
{
    return has_marked(input->sentence, '`', word, false);
}

static void find_named(FigureInput *input)
{
    const TraceState *state = &input->model->state;
    for (uint32_t host = 0; input->sentence.size > 0 && host < state->hosts.count; host++) {
        if (!has_marked(input->sentence, '*', state->hosts.items[host].name, true)) continue;
        bitset_add(input->named, host);
        if (!figure_is_client(input, (HostId)host)) input->names_node = true;
    }
}

static void find_active(FigureInput *input)
{
    static const TraceType types[] = {
        TRACE_REQUEST_SENT, TRACE_REQUEST_ENDED,  TRACE_REDIRECTED,      TRACE_KEY_CHANGED,
        TRACE_ROLE_CHANGED, TRACE_PROCESS_EXITED, TRACE_PROCESS_STARTED, TRACE_PROCESS_FROZEN};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        TraceRecord record;
        Records records =
            records_between(&input->index->records, (int)types[i], input->messages, input->end.seq);
        if (records.count > ACTIVE_RECORDS_MAX) records.count = ACTIVE_RECORDS_MAX;
        while (records_take_first(&records, &record)) {
            HostId host = record.host;
            if (!figure_has_actor(input, host) || !figure_shows_record(input, record.seq)) continue;
            if (record.type == TRACE_KEY_CHANGED && record.u.KEY_CHANGED.change == KEY_INITIAL)
                continue;
            if (record.type == TRACE_REQUEST_SENT) host = record.u.REQUEST_SENT.to;
            if (record.type == TRACE_REQUEST_ENDED) host = record.u.REQUEST_ENDED.to;
            if (record.type == TRACE_REDIRECTED) host = record.u.REDIRECTED.by;
            if (host < HOSTS_MAX) bitset_add(input->active, host);
        }
    }
}

static Moment moment_before(const Model *model, SimSpan span)
{
    SimTime time = model->time > span ? model->time - span : 0;
    uint64_t seq = model->trace ? trace_last_at(model->trace, time) : 0;
    return (Moment){seq < model->state.seq ? seq : model->state.seq, time};
}

void figure_input_follow(FigureInput *input, uint64_t since)
{
    const Model *model = input->model;
    uint64_t recent = moment_before(model, MESSAGE_SPAN).seq;
    input->begin = moment_before(model, HIGHLIGHT_SPAN);
    input->end = (Moment){model->state.seq, model->time};
    input->messages = recent > since ? recent : since;
}

void figure_input_prepare(FigureInput *input)
{
    memset(input->actors, 0, sizeof(input->actors));
    memset(input->named, 0, sizeof(input->named));
    memset(input->active, 0, sizeof(input->active));
    input->names_node = false;
    find_actors(input);
    add_members(input);
    find_named(input);
    if (input->names_node) find_active(input);
}

bool figure_in_focus(const FigureInput *input, HostId host)
{
    if (!input->names_node || host >= HOSTS_MAX || figure_is_client(input, host)) return true;
    return bitset_has(input->named, host) || bitset_has(input->active, host);
}

/* Whether no two shards of the drawn clusters share a hue. Hues repeat if the run has more than SHARD_HUES shards. */
static bool have_distinct_hues(const FigureInput *input)
{
    const Model *model = input->model;
    uint64_t clusters[BITSET_WORDS_HOSTS] = {0};
    uint32_t shard_of_hue[SHARD_HUES] = {0}; /* per hue, 1 + the shard that has it; 0: unused */
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint16_t cluster = model->hosts.items[host].cluster;
        if (bitset_has(input->actors, host) && cluster < HOSTS_MAX) bitset_add(clusters, cluster);
    }
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostModel *host_model = &model->hosts.items[host];
        if (host_model->shard == SHARD_NONE || host_model->cluster >= HOSTS_MAX ||
            !bitset_has(clusters, host_model->cluster))
            continue;
        uint32_t *user = &shard_of_hue[host_model->shard % SHARD_HUES];
        if (*user != 0 && *user != host_model->shard + 1u) return false;
        *user = host_model->shard + 1u;
    }
    return true;
}

ShardPalette figure_palette(const FigureInput *input, ThemeName theme)
{
    const Model *model = input->model;
    ShardPalette palette = shard_palette(model, &(UiState){.theme = theme, .selected = HOST_NONE});
    palette.by_position = false;
    memset(palette.affected, 0, sizeof(palette.affected));
    if (palette.count <= SHARD_HUES || have_distinct_hues(input)) palette.all_have_hues = true;
    for (uint32_t host = 0; !palette.all_have_hues && host < model->hosts.count; host++) {
        if (bitset_has(input->named, host)) shard_pin(&palette, model_shard_of(model, host));
    }
    return palette;
}

/* --- records and looks --- */

Records figure_records(const FigureInput *input, int type, uint64_t after)
{
    return records_between(&input->index->records, type, after, input->model->state.seq);
}

bool figure_shows_record(const FigureInput *input, uint64_t seq)
{
    return !input->beats || beats_show(input->beats, seq);
}

HostId figure_host_of(const Model *model, NodeId node)
{
    const TraceState *state = &model->state;
    HostId host = state_host_of(state, node);
    return host < state->hosts.count ? host : HOST_NONE;
}

HostId figure_current_host_of(const Model *model, NodeId node)
{
    HostId host = figure_host_of(model, node);
    return host != HOST_NONE && model->state.hosts.items[host].node == node ? host : HOST_NONE;
}

bool figure_is_voter(const Model *model, HostId host)
{
    return host < model->hosts.count && model->hosts.items[host].is_primary &&
           model->hosts.items[host].slot_count > 0;
}

/* Returns the shard in whose colour a host is drawn. For a migration target without a shard, it predicts the number of
 * the new shard. */
static uint16_t shard_shown(const Model *model, HostId host)
{
    uint32_t next = model->shards.count;
    if (model->hosts.items[host].shard != SHARD_NONE) return model->hosts.items[host].shard;
    for (uint32_t i = 0; i < model->migration.nodes.count; i++) {
        const MigrationNode *node = &model->migration.nodes.items[i];
        if (!node->is_target || model_shard_of(model, node->host) != SHARD_NONE) continue;
        if (node->host == host) return (uint16_t)next;
        next++;
    }
    return SHARD_NONE;
}

NodeLook figure_node_look(const Model *model, HostId host)
{
    const HostState *state = &model->state.hosts.items[host];
    const HostModel *host_model = &model->hosts.items[host];
    bool is_replica = !host_model->is_primary &&
                      (host_model->primary != NODE_NONE || model_exited_as_replica(model, host));
    return (NodeLook){.host = host,
                      .name = state->name,
                      .shard = shard_shown(model, host),
                      .role = is_replica                   ? NODE_REPLICATES
                              : host_model->slot_count > 0 ? NODE_OWNS_SLOTS
                                                           : NODE_WITHOUT_SLOTS,
                      .is_down = state->status == PROCESS_DEAD || state->status == PROCESS_ABSENT,
                      .is_frozen = state->status == PROCESS_IS_FROZEN};
}

bool figure_find_node(const Model *model, TraceText name, NodeLook *look)
{
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        const HostState *state = &model->state.hosts.items[host];
        if (state->status == PROCESS_NEVER || !trace_text_equal(name, trace_text(state->name)))
            continue;
        *look = figure_node_look(model, (HostId)host);
        return true;
    }
    return false;
}

ClientLook figure_client_look(const Model *model, HostId host)
{
    if (host == ADDED_CLIENT) return (ClientLook){host, ADDED_CLIENT_NAME, false};
    if (host >= model->state.hosts.count) return (ClientLook){HOST_NONE, OPERATOR_NAME, false};
    return (ClientLook){host, model->state.hosts.items[host].name, false};
}

Cue figure_usual_cue(const FigureInput *input, const TraceRecord *record)
{
    bool is_shown = record->host < HOSTS_MAX && bitset_has(input->actors, record->host);
    switch ((int)record->type) {
    case TRACE_REQUEST_SENT:
    case TRACE_REQUEST_ENDED:
    case TRACE_REDIRECTED:
    case TRACE_CALL_SENT:
    case TRACE_CALL_REPLIED: return is_shown ? CUE_MESSAGE : CUE_NONE;
    case TRACE_KEY_CHANGED:
    case TRACE_ROLE_CHANGED:
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_EXITED:
    case TRACE_PROCESS_FROZEN:
    case TRACE_PROCESS_THAWED: return is_shown ? CUE_CHANGE : CUE_NONE;
    case TRACE_HOST_ADDED:
    case TRACE_CLIENT_ADDED:
    case TRACE_NET_RULE_ADDED:
    case TRACE_NET_RULE_REMOVED: return CUE_CHANGE;
    default: return CUE_NONE;
    }
}
