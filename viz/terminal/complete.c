/* complete.c -- see complete.h. */
#include "viz/terminal/complete.h"

#include "sim/base/text/scan.h"
#include "sim/commands/newer.h"
#include "sim/trace/narration/picture.h"
#include "sim/trace/record.h"
#include "viz/terminal/grammar.h"
#include "viz/terminal/nodes.h"

#include <stdio.h>

#define LINE_SIZE_MAX 4096u
/* Where no node is expected, Tab completes a node ID only after this many of its characters have been typed. */
#define ID_PREFIX_MIN 3u

typedef struct Completion {
    const TerminalModel *terminal;
    Slice before, word;
    NextWords next;
    bool is_for_buttons;
    TerminalChoices *choices;
} Completion;

void terminal_choices_deinit(TerminalChoices *choices)
{
    array_deinit(NULL, &choices->list);
}

static char upper(char c)
{
    if (c >= 'a' && c <= 'z') return (char)(c - 'a' + 'A');
    return c;
}

static bool continues_word(const Completion *completion, Slice text)
{
    Slice word = completion->word;
    uint32_t same = 0;
    while (same < word.size && same < text.size &&
           upper(word.chars[same]) == upper(text.chars[same]))
        same++;
    return same == word.size;
}

static bool is_in_line(const Completion *completion, Slice word)
{
    char spaced[sizeof(completion->choices->common)];
    snprintf(spaced, sizeof(spaced), " %.*s ", (int)scan_until(word, 0, " "), word.chars);
    return scan_has(completion->before, spaced);
}

static void add_choice(Completion *completion, Slice label, Slice text, const char *end,
                       TerminalBadge badge)
{
    TerminalChoices *choices = completion->choices;
    TerminalChoice choice = {.badge = badge};
    if (completion->is_for_buttons && choices->list.count == TERMINAL_KEYS_MAX) return;
    int size =
        snprintf(choice.text, sizeof(choice.text), "%.*s%s", (int)text.size, text.chars, end);
    if (size >= (int)sizeof(choice.text)) return;
    for (uint32_t i = 0; i < choices->list.count; i++) {
        if (strcmp(choices->list.items[i].text, choice.text) != 0) continue;
        choices->list.items[i].badge = NO_BADGE; /* the text fits several nodes, so name none */
        return;
    }
    terminal_printable(label, choice.label, sizeof(choice.label));
    array_push(NULL, &choices->list, choice);
}

/* Returns what follows a completed word: a space, "=" before a weight, or "" in an answer to redis-cli --cluster. */
static const char *word_ending(const TerminalModel *terminal, Operand operand)
{
    if (operand == OPERAND_WEIGHT) return "=";
    return terminal->reader.context == TERMINAL_IN_QUESTION ? "" : " ";
}

/* --- words --- */

/* Offers a word if it matches what has been typed. A command is completed in upper case if it was begun in upper
 * case. */
static void add_word(Completion *completion, Slice word)
{
    Operand operand = completion->next.operand;
    char text[64];
    if (!continues_word(completion, word) ||
        (scan_starts(word, "-") && is_in_line(completion, word)))
        return;
    terminal_printable(word, text, sizeof(text));
    if ((operand == OPERAND_COMMAND || operand == OPERAND_SUBCOMMAND) &&
        scan_at(completion->word, 0, SCAN_UPPER)) {
        for (char *at = text; *at != '\0'; at++) *at = upper(*at);
    }
    add_choice(completion, slice_of(text), slice_of(text),
               word_ending(completion->terminal, operand), NO_BADGE);
}

static void add_list(Completion *completion, const char *list)
{
    for (Slice rest = slice_of(list ? list : ""); rest.size > 0;) {
        Slice entry = {rest.chars, scan_until(rest, 0, ",")};
        if (completion->is_for_buttons || !scan_has(entry, " ")) add_word(completion, entry);
        rest = scan_from(rest, entry.size + 1);
    }
}

static void add_commands(Completion *completion)
{
    Rules rules;
    bool is_sub = completion->next.operand == OPERAND_SUBCOMMAND;
    if (!rules_of_text(trace_header(completion->terminal->model->trace)->profile, &rules, NULL))
        return;
    const CommandRow *container = is_sub ? newer_find(&rules, completion->next.command) : NULL;
    if (is_sub && !container) return;
    for (uint32_t i = 0;; i++) {
        const CommandRow *row = container ? newer_sub(&rules, container, i) : newer_at(&rules, i);
        if (!row) return;
        add_word(completion, slice_of(row->name + (container ? strlen(container->name) + 1 : 0)));
    }
}

static void add_goal_keys(Completion *completion)
{
    const TerminalModel *terminal = completion->terminal;
    TraceRecord goal = {0};
    PictureRow row;
    if (terminal->options.goal == 0 || terminal->options.goal > trace_count(terminal->model->trace))
        return;
    trace_get(terminal->model->trace, terminal->options.goal, &goal);
    for (uint32_t i = 0; goal.type == TRACE_LAB && picture_row(goal.u.LAB.rows, i, &row); i++) {
        if (row.count < 2 || !trace_text_equal(row.cells[0], trace_text("key"))) continue;
        Slice key = {row.cells[1].chars, row.cells[1].size};
        if (scan_over(key, 0, SCAN_ALNUM ":{}_-.") == key.size) add_word(completion, key);
    }
}

/* Offers Redis keys as completions: those of the lab's goal and of recent commands. A phone also gets ":", "{", "}". */
static void add_redis_keys(Completion *completion)
{
    static const char *const marks[] = {":", "{", "}"};
    const RecentKey *keys = completion->terminal->reader.keys;
    add_goal_keys(completion);
    for (uint32_t i = 0; i < RECENT_KEYS_MAX && keys[i].chars[0] != '\0'; i++)
        add_word(completion, slice_of(keys[i].chars));
    for (size_t i = 0; i < ARRAY_LENGTH(marks) && completion->is_for_buttons; i++)
        add_choice(completion, slice_of(marks[i]), completion->word, marks[i], NO_BADGE);
}

/* --- nodes --- */

/* Appends the word that names a host in this kind of command argument: its address, IP, port, log or configuration
 * file, or else its node ID. Returns false if the host has no such word. */
static bool append_node(const Model *model, HostId host, Operand operand, Text *out)
{
    const AddrState *addr = terminal_server_address(model, host);
    if (!addr) return false;
    Slice id = terminal_host_id(model, host);
    IpText ip = addr_ip(addr);
    if (operand == OPERAND_ADDRESS || operand == OPERAND_ADDRESSES)
        text_append(out, "%s", addr_text(addr).chars);
    else if (operand == OPERAND_IP) text_append(out, "%s", ip.chars);
    else if (operand == OPERAND_PORT) text_append(out, "%u", addr->port);
    else if (operand == OPERAND_IP_AND_PORT) text_append(out, "%s %u", ip.chars, addr->port);
    else if (operand == OPERAND_LOG || operand == OPERAND_CONF) {
        if (strcmp(ip.chars, "127.0.0.1") == 0) text_append(out, "%u", addr->port);
        else text_append(out, "%s", model->state.hosts.items[host].name);
        text_append(out, "/redis.%s", operand == OPERAND_LOG ? "log" : "conf");
    } else {
        text_append_bytes(out, id.chars, id.size);
        return id.size > 0;
    }
    return true;
}

static void add_node(Completion *completion, HostId host, Slice text)
{
    Operand operand = completion->next.operand;
    StyledText label = {0};
    if (operand <= OPERAND_WEIGHT) terminal_add_short_id(text, TERMINAL_OUTPUT, &label);
    else terminal_text_add(&label, TERMINAL_OUTPUT, text);
    Slice shown = slice_of(text_chars(&label.shown));
    if (completion->is_for_buttons && scan_starts(shown, "127.0.0.1:"))
        shown = scan_from(shown, scan_until(shown, 0, ":"));
    add_choice(completion, shown, text, word_ending(completion->terminal, operand),
               terminal_badge(completion->terminal, host));
    terminal_text_deinit(&label);
}

static bool is_candidate(const Completion *completion, HostId host, Slice text)
{
    const TerminalModel *terminal = completion->terminal;
    Operand operand = completion->next.operand;
    if (operand < OPERAND_ID)
        return completion->word.size >= ID_PREFIX_MIN && continues_word(completion, text);
    if (operand != OPERAND_PORT && operand != OPERAND_IP_AND_PORT && is_in_line(completion, text))
        return false;
    if (completion->word.size > 0)
        return continues_word(completion, text) ||
               continues_word(completion,
                              slice_of(terminal->model->state.hosts.items[host].name)) ||
               continues_word(completion, scan_from(text, scan_until(text, 0, ":") + 1));
    return (operand != OPERAND_PRIMARY_ID && operand != OPERAND_WEIGHT) ||
           !terminal_badge(terminal, host).is_replica;
}

static void add_nodes(Completion *completion)
{
    const Model *model = completion->terminal->model;
    Text text = {0};
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        HostId host = (HostId)i;
        text_clear(&text);
        if (!append_node(model, host, completion->next.operand, &text)) continue;
        Slice word = {text.chars, text.size};
        bool is_named =
            slice_equal(completion->word, slice_of(model->state.hosts.items[host].name));
        /* If the word is exactly a node's name, offer only that node: "n1" must not also offer n10. */
        if (is_named) array_clear(&completion->choices->list);
        if (is_named || is_candidate(completion, host, word)) add_node(completion, host, word);
        if (is_named) break;
    }
    text_deinit(&text);
}

/* Offers a single choice with the addresses of all running nodes that have neither slots nor a primary. */
static void add_empty_nodes(Completion *completion)
{
    const Model *model = completion->terminal->model;
    Text all = {0};
    char label[32];
    uint32_t count = 0;
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const AddrState *addr = terminal_server_address(model, (HostId)i);
        const HostModel *host = &model->hosts.items[i];
        if (!addr || !state_runs_node(&model->state.hosts.items[i]) || host->slot_count > 0 ||
            host->primary != NODE_NONE)
            continue;
        AddrText address = addr_text(addr);
        if (is_in_line(completion, slice_of(address.chars))) continue;
        text_append(&all, "%s ", address.chars);
        count++;
    }
    snprintf(label, sizeof(label),
             scan_has(completion->before, ":") ? "the other %u" : "all %u nodes", count);
    if (count > 1)
        add_choice(completion, slice_of(label), (Slice){all.chars, all.size}, "", NO_BADGE);
    text_deinit(&all);
}

/* --- the line --- */

static uint32_t last_word_at(Slice line)
{
    uint32_t at = line.size;
    while (at > 0 && !scan_at(line, at - 1, " \t|")) at--;
    return at;
}

static void find_common(const Completion *completion)
{
    TerminalChoices *choices = completion->choices;
    char *common = choices->common;
    if (choices->list.count == 0) return;
    memcpy(common, choices->list.items[0].text, sizeof(choices->common));
    for (uint32_t i = 1; i < choices->list.count; i++) {
        uint32_t same = 0;
        while (common[same] != '\0' && common[same] == choices->list.items[i].text[same]) same++;
        common[same] = '\0';
    }
    if (choices->list.count > 1 && strlen(common) <= completion->word.size) common[0] = '\0';
}

static void find_choices(Completion *completion, Slice line)
{
    TerminalChoices *choices = completion->choices;
    array_clear(&choices->list);
    choices->common[0] = '\0';
    choices->from = line.size;
    if (line.size > LINE_SIZE_MAX || !completion->terminal->model) return;
    choices->from = last_word_at(line);
    completion->before = (Slice){line.chars, choices->from};
    completion->word = scan_from(line, choices->from);
    NextWords next = completion->next =
        terminal_next_words(completion->terminal, completion->before);

    bool is_brief = completion->is_for_buttons && completion->word.size == 0;
    bool is_command = next.operand == OPERAND_COMMAND || next.operand == OPERAND_SUBCOMMAND;
    bool is_node_first = next.operand >= OPERAND_ID && completion->word.size == 0;
    if (is_brief && next.operand == OPERAND_ADDRESSES) add_empty_nodes(completion);
    add_list(completion, next.usual);
    if (is_command && !(is_brief && next.usual)) add_commands(completion);
    if (next.operand == OPERAND_KEY) add_redis_keys(completion);
    else if (!is_command) add_nodes(completion);
    if (!is_brief && !(is_node_first && choices->list.count > 0)) add_list(completion, next.others);
    find_common(completion);
}

void terminal_complete(const TerminalModel *terminal, Slice line, TerminalChoices *choices)
{
    find_choices(&(Completion){.terminal = terminal, .choices = choices}, line);
}

void terminal_suggest(const TerminalModel *terminal, Slice line, TerminalChoices *choices)
{
    find_choices(&(Completion){.terminal = terminal, .choices = choices, .is_for_buttons = true},
                 line);
}

bool terminal_node_word(const TerminalModel *terminal, Slice line, HostId host, Text *out)
{
    Operand operand = terminal_next_words(terminal, line).operand;
    uint32_t size = out->size;
    if (line.size > 0 && !scan_at(line, line.size - 1, " \t,")) text_append(out, " ");
    bool has_word = append_node(terminal->model, host, operand, out);
    if (has_word) text_append(out, "%s", word_ending(terminal, operand));
    else text_cut(out, size);
    return has_word;
}
