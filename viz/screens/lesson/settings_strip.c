/* settings_strip.c -- shows server settings as small labels ("chips") in a lesson's header; see settings_strip.h. */
#include "viz/screens/lesson/settings_strip.h"

#include "sim/base/text/duration.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/scene/branches.h"
#include "viz/ui/rect.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define CHIP_TEXT  18.0f
#define PADDING    8.0f
#define GAP        6.0f
#define MORE_WIDTH 46.0f

typedef struct Reader {
    FigureInput input;
    Records records; /* the SETTINGS records up to the end of the beat */
    uint64_t seen;   /* the last record of the previous beat */
    StripChips *chips;
} Reader;

static void insert(StripChips *chips, StripChip chip)
{
    uint32_t at = chips->count;
    array_push(NULL, chips, chip);
    StripChip *items = chips->items;
    for (; at > 0 && !items[at - 1].is_version &&
           (chip.is_version || items[at - 1].since < chip.since);
         at--)
        items[at] = items[at - 1];
    items[at] = chip;
}

static void add_chip(Reader *reader, Text *text, uint64_t since, bool is_version)
{
    insert(reader->chips, (StripChip){figure_text(trace_text(text_chars(text))), since, is_version,
                                      since > reader->seen});
    text_deinit(text);
}

/* A summary of the figure's nodes that share some property, such as the value of a server setting. */
typedef struct Group {
    uint32_t count;
    const char *name; /* the name of the last node that is counted in this group */
    bool lacks_node;  /* the figure shows a running node that is not in this group */
} Group;

static Group group_of(const FigureInput *input, const uint64_t *hosts)
{
    Group group = {0};
    for (uint32_t i = 0; i < input->model->state.hosts.count; i++) {
        const HostState *host = &input->model->state.hosts.items[i];
        if (!figure_has_actor(input, (HostId)i)) continue;
        if (bitset_has(hosts, i)) {
            group.count++;
            group.name = host->name;
        } else if (host->status != PROCESS_DEAD && host->status != PROCESS_ABSENT) {
            group.lacks_node |= !figure_is_client(input, (HostId)i);
        }
    }
    return group;
}

/* --- settings --- */

static bool has_setting(TraceText rows, const PictureRow *setting)
{
    PictureRow row;
    for (uint32_t i = 0; picture_row(rows, i, &row); i++) {
        if (row.count == 3 && trace_text_equal(row.cells[0], setting->cells[0]) &&
            trace_text_equal(row.cells[1], setting->cells[1]))
            return true;
    }
    return false;
}

static uint64_t held_since(Records records, const PictureRow *setting)
{
    TraceRecord record;
    uint64_t since = 0;
    while (records_take_last(&records, &record) && has_setting(record.u.SETTINGS.rows, setting))
        since = record.seq;
    return since;
}

static bool read_hosts(const PictureRow *row, uint64_t *hosts)
{
    Text text = {0};
    text_append_bytes(&text, row->cells[2].chars, row->cells[2].size);
    bool is_valid = text_parse_ranges(text_chars(&text), hosts, HOSTS_MAX, NULL);
    text_deinit(&text);
    return is_valid;
}

static void add_setting(Reader *reader, const PictureRow *row, Group group)
{
    Text text = {0};
    if (group.count == 0) return;
    FigureText name = figure_text(row->cells[0]), value = figure_text(row->cells[1]);
    /* Lessons set this only to keep a replica's full copy off its disk. Its label would be an unexplained term. */
    if (strcmp(name.chars, "repl-diskless-load") == 0) return;
    char *dash = strchr(value.chars, '-');
    bool is_version = dash && strcmp(name.chars, "version") == 0;
    SimSpan span = (SimSpan)picture_number(row, 1, UINT32_MAX) * SIM_MS;
    if (is_version) {
        *dash = ' ';
        text_append(&text, "%c%s", toupper((unsigned char)value.chars[0]), value.chars + 1);
    } else if (span > 0 && strcmp(name.chars, "cluster-node-timeout") == 0) {
        text_append(&text, "node timeout %s", duration_text(span, DURATION_EXACT).chars);
    } else {
        text_append(&text, "%s %s", name.chars, value.chars[0] ? value.chars : "set");
    }
    if (group.lacks_node && group.count == 1) text_append(&text, " on %s", group.name);
    else if (group.lacks_node) text_append(&text, " on %u nodes", group.count);
    add_chip(reader, &text, held_since(reader->records, row), is_version);
}

/* --- links --- */

static void add_link(Reader *reader, const NetRuleState *rule)
{
    Group from = group_of(&reader->input, rule->from), to = group_of(&reader->input, rule->to);
    if (rule->cut || rule->latency == 0 || from.count == 0 || to.count == 0) return;
    Records added = figure_records(&reader->input, TRACE_NET_RULE_ADDED, 0);
    TraceRecord record = {0};
    while (records_take_last(&added, &record)) {
        if (record.u.NET_RULE_ADDED.rule == rule->rule) break;
    }
    Text text = {0};
    if (from.count == 1 && to.count == 1)
        text_append(&text, "%s%s%s", from.name, rule->oneway ? "→" : "–", to.name);
    else if (from.count == 1 || to.count == 1)
        text_append(&text, "links of %s", from.count == 1 ? from.name : to.name);
    else text_append(&text, "links");
    text_append(&text, ": %s", duration_text(rule->latency, DURATION_EXACT).chars);
    add_chip(reader, &text, record.seq, false);
}

/* --- figures --- */

static void read_figure(Reader reader)
{
    TraceRecord record;
    PictureRow row;
    Records records =
        records_between(&reader.input.index->records, TRACE_SETTINGS, 0, reader.input.end.seq);
    reader.records = records;
    if (!records_take_last(&records, &record)) return;
    figure_input_prepare(&reader.input);
    for (uint32_t i = 0; picture_row(record.u.SETTINGS.rows, i, &row); i++) {
        uint64_t hosts[BITSET_WORDS_HOSTS];
        if (row.count == 3 && read_hosts(&row, hosts))
            add_setting(&reader, &row, group_of(&reader.input, hosts));
    }
    const TraceState *state = &reader.input.model->state;
    for (uint32_t i = 0; i < state->rules.count; i++) add_link(&reader, &state->rules.items[i]);
}

static StripChips read_branch(Reader reader, Model *model, const LessonBranch *branch)
{
    Moment now = {model->state.seq, model->time};
    StripChips chips = {0};
    reader.chips = &chips;
    reader.input.kind = branch->kind;
    reader.input.rows = branch->rows;
    if (!branch->is_live) {
        reader.input.end = branch->end;
        model_seek_moment(model, branch->end.seq, branch->end.time);
    }
    read_figure(reader);
    model_seek_moment(model, now.seq, now.time);
    return chips;
}

static bool has_chip(const StripChips *chips, const StripChip *chip)
{
    for (uint32_t i = 0; i < chips->count; i++) {
        if (strcmp(chips->items[i].text.chars, chip->text.chars) == 0) return true;
    }
    return false;
}

/* Adds header labels for the server settings of one of two branches shown side by side. A setting that only this branch
 * has is prefixed with the branch's position `side`, such as "left". */
static void add_side(Reader *reader, const StripChips *own, const StripChips *other,
                     const char *side)
{
    for (uint32_t i = 0; i < own->count; i++) {
        const StripChip *chip = &own->items[i];
        Text text = {0};
        if (has_chip(reader->chips, chip)) continue;
        if (!has_chip(other, chip)) text_append(&text, "%s: ", side);
        text_append(&text, "%s", chip->text.chars);
        add_chip(reader, &text, chip->since, chip->is_version);
    }
}

/* Lists only the settings that all nodes share at a lab's first goal. Any other setting could reveal a fault that the
 * learner must find. */
static void read_lab(const RunIndex *index, StripChips *chips)
{
    Records records = records_between(&index->records, TRACE_SETTINGS, 0, UINT64_MAX);
    Reader reader = {.chips = chips};
    TraceRecord record;
    PictureRow row;
    uint32_t most = 0;
    if (!records_take_first(&records, &record)) return;
    for (uint32_t i = 0; picture_row(record.u.SETTINGS.rows, i, &row); i++) {
        uint64_t hosts[BITSET_WORDS_HOSTS];
        if (row.count != 3 || !read_hosts(&row, hosts)) continue;
        uint32_t count = bitset_count(hosts, BITSET_WORDS_HOSTS);
        if (count < most) continue;
        if (count > most) array_clear(chips);
        most = count;
        add_setting(&reader, &row, (Group){.count = count});
    }
}

void settings_strip_read(const LessonScreen *screen, StripChips *chips)
{
    if (screen->is_lab) {
        read_lab(screen->source.index, chips);
        return;
    }
    /* Show no settings while the learner is predicting a try's result on the chart: that try has not run yet. */
    if (screen->turn.needs_forecast && screen->turn.turn.measure_count > 0) return;
    const MotionSource *source = lesson_screen_source(screen);
    Shot shot = screen->motion.shot;
    const Beat *beat = &source->beats->items[shot.beat];
    TraceRecord record = {.u.FIGURE = {.kind = FIGURE_CLUSTER, .rows = {"", 0}}};
    if (beat->figure > 0) trace_get(source->model->trace, beat->figure, &record);
    Reader reader = {.input = {.model = source->model,
                               .index = source->index,
                               .kind = record.u.FIGURE.kind,
                               .rows = record.u.FIGURE.rows,
                               .sentence = {"", 0},
                               .begin = beat->begin,
                               .end = shot.is_open ? beat->begin : beat->end},
                     .seen = shot.beat > 0 ? beat[-1].end.seq : beat->begin.seq,
                     .chips = chips};
    LessonBranch pair[2];
    if (!branches_read(&source->index->records, beat->figure, pair)) {
        read_figure(reader);
        return;
    }
    StripChips left = read_branch(reader, source->model, &pair[0]);
    StripChips right = read_branch(reader, source->model, &pair[1]);
    bool is_stacked = figure_is_portrait(&(FigureInput){.area = source->area});
    add_side(&reader, &left, &right, is_stacked ? "above" : "left");
    add_side(&reader, &right, &left, is_stacked ? "below" : "right");
    array_deinit(NULL, &left);
    array_deinit(NULL, &right);
}

/* --- drawing --- */

static float chip_width(const Diagram *page, const StripChip *chip)
{
    return diagram_text_width(page, (TextStyle){.size = CHIP_TEXT}, chip->text.chars) + 2 * PADDING;
}

/* Returns true if the header must omit the unchanged server version, to make room for the settings that changed. */
static bool skips_version(const Diagram *page, const StripChips *chips, float room)
{
    for (uint32_t i = 0; i < chips->count; i++) {
        if (i == 0 || chips->items[i].is_new) room -= chip_width(page, &chips->items[i]) + GAP;
    }
    return chips->count > 0 && !chips->items[0].is_new && room < MORE_WIDTH;
}

/* Draws a setting's label at the left of *room. Returns false instead if less than `spare` px would remain. */
static bool draw_chip(Diagram *page, Rect *room, const StripChip *chip, float spare)
{
    const Theme *colors = &page->colors;
    TextStyle style = {CHIP_TEXT, .align = ALIGN_CENTER,
                       .color = chip->is_new ? colors->ink : colors->text2,
                       .on = chip->is_new ? colors->text : colors->raised};
    float width = chip_width(page, chip);
    if (width + spare > room->w) return false;
    Rect rect = rect_take_left(room, width);
    rect_take_left(room, GAP);
    diagram_object(page, OBJECT_SHAPE, HOST_NONE, "setting");
    draw_rect(&page->list, rect, 6, style.on, STROKE_NONE);
    diagram_text(page, rect_center(rect), style, chip->text.chars);
    return true;
}

void settings_strip_draw(LessonScreen *screen, Rect *room)
{
    StripChips chips = {0};
    StripChip more = {0};
    uint32_t hidden = 0, next = 0;
    settings_strip_read(screen, &chips);
    uint32_t first = screen->first_chip + skips_version(&screen->surface.page, &chips, room->w);
    for (uint32_t i = 0; i < chips.count; i++) {
        uint32_t at = (first + i) % chips.count;
        bool completes = hidden == 0 && i + 1 == chips.count;
        if (draw_chip(&screen->surface.page, room, &chips.items[at], completes ? 0 : MORE_WIDTH))
            continue;
        if (hidden++ == 0) next = screen->first_chip + (i > 0 ? i : 1);
        more.is_new |= chips.items[at].is_new;
    }
    array_deinit(NULL, &chips);
    Rect rect = {room->x, room->y, MORE_WIDTH, room->h};
    snprintf(more.text.chars, sizeof(more.text.chars), "+%u", hidden);
    if (hidden > 0 && draw_chip(&screen->surface.page, room, &more, 0))
        hit_add(&screen->surface.hits, rect, LESSON_MORE_SETTINGS, next);
}
