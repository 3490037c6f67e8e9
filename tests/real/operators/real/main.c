/* main.c -- the cases played by the command line tool of a version on its real servers and on virtual nodes.
 *
 *     build/operators [--profile NAME] [--program SLOTSCOPE] [--port FIRST] [--record] CASE...
 *
 * Both must make the tool send and print the same. With redis-7.0 that must also be what the case has
 * recorded. What the tool sends is read from its system calls (strace), for redis-servers do not show the
 * commands of administrators to MONITOR. */
#include "tests/real/operators/real/side.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* `fix` gives a slot without keys to a random primary, so both sides are played until two runs are equal. */
#define ATTEMPTS 8

/* --- what strace saw --- */

static bool is_recorded(const char *profile)
{
    return strncmp(profile, PROFILE_DEFAULT, strlen(PROFILE_DEFAULT)) == 0;
}

/* The bytes between the quotes at `at`, without their escapes; returns what follows. */
static const char *read_bytes(const char *at, Text *out)
{
    static const char escapes[] = "n\nr\rt\tv\vf\f\"\"\\\\";
    for (at++; *at && *at != '"'; at++) {
        char byte = *at;
        if (byte == '\\') {
            const char *known = strchr(escapes, *++at);
            if (known) byte = known[1];
            else byte = (char)strtoul(at, NULL, 8);
            for (int digits = 0; !known && digits < 2 && at[1] >= '0' && at[1] <= '7'; digits++)
                at++;
        }
        text_append_bytes(out, &byte, 1);
    }
    return at;
}

static void put_word(const char *word, unsigned long size, Text *commands)
{
    text_append(commands, size > 0 ? " " : " \"\"");
    for (unsigned long i = 0; i < size; i++) {
        char letter = (unsigned char)word[i] < ' ' ? '?' : word[i];
        text_append_bytes(commands, &letter, 1);
    }
}

/* "*2\r\n$7\r\nCLUSTER\r\n..." as "n1 CLUSTER ...", with long rows of slots as our trace has them. */
static void put_request(const char *node, Text *request, Text *commands)
{
    const char *at = strchr(text_chars(request), '\n');
    uint32_t row = 0;
    unsigned long last = 0;
    text_append(commands, "%s", node);
    while (at && at[1] == '$') {
        unsigned long size = strtoul(at + 2, NULL, 10);
        const char *word = strchr(at + 1, '\n') + 1;
        unsigned long number = strtoul(word, NULL, 10);
        row = row > 0 && number == last + 1 ? row + 1 : number > 0 || word[0] == '0';
        last = number;
        at = strchr(word + size, '\n');
        bool ends =
            !at || at[1] != '$' || strtoul(strchr(at + 1, '\n') + 1, NULL, 10) != number + 1;
        if (row == 2 && !ends) text_append(commands, " ...");
        if (row < 2 || ends) put_word(word, size, commands);
    }
    text_append(commands, "\n");
    text_clear(request);
}

typedef struct Wires { /* by file number */
    char node[64][16];
    Text requests[64];
} Wires;

static void read_call(const CaseNames *names, const char *line, Wires *wires, Text *commands)
{
    const char *connect = strstr(line, "connect("), *send = strstr(line, "sendto(");
    const char *port = strstr(line, "sin_port=htons(");
    if (connect && port) {
        unsigned long number = strtoul(connect + 8, NULL, 10);
        port += strlen("sin_port=htons(");
        for (uint32_t i = 0; number < 64 && i < names->nodes; i++) {
            if (strtoul(port, NULL, 10) == strtoul(names->port[i], NULL, 10))
                snprintf(wires->node[number], 16, "n%u", i + 1);
        }
    }
    if (!send) return;
    unsigned long number = strtoul(send + 7, NULL, 10);
    if (number >= 64 || !wires->node[number][0]) return;
    read_bytes(strchr(send, '"'), &wires->requests[number]);
    put_request(wires->node[number], &wires->requests[number], commands);
}

static void read_calls(const CaseNames *names, const char *path, Text *commands)
{
    Wires wires = {0};
    char *line = NULL;
    size_t capacity = 0;
    FILE *file = fopen(path, "r");
    if (!file) return;
    while (getline(&line, &capacity, file) > 0) read_call(names, line, &wires, commands);
    fclose(file);
    free(line);
    for (int i = 0; i < 64; i++) text_deinit(&wires.requests[i]);
}

/* --- steps --- */

/* n1 is an address for redis-cli --cluster, @n1 an ID. */
static void put_arguments(const CaseNames *names, const char *line, Text *out)
{
    for (const char *at = line; *at; at++) {
        if (at[0] == '@' && at[1] == '@') { /* IP and port */
            int other = at[3] - '1';
            text_append(out, "%s %s", names->ip[other], names->port[other]);
            at += 3;
            continue;
        }
        bool id = at[0] == '@' && at[1] == 'n',
             begins = at == line || at[-1] == ' ' || at[-1] == ',';
        int node = at[id + 1] - '1';
        bool name = (id || (begins && at[0] == 'n')) && node >= 0 && node < (int)names->nodes;
        if (!name) text_append_bytes(out, at, 1);
        else if (id) text_append(out, "%s", names->id[node]);
        else text_append(out, "%s:%s", names->ip[node], names->port[node]);
        if (name) at += id + 1;
    }
}

static void run(const char *command, Text *printed)
{
    char bytes[4096];
    size_t size;
    FILE *pipe = popen(command, "r");
    if (!pipe) return;
    while ((size = fread(bytes, 1, sizeof(bytes), pipe)) > 0)
        text_append_bytes(printed, bytes, (uint32_t)size);
    pclose(pipe);
}

static void play_step(Side *side, CaseStep *step)
{
    const CaseNames *names = &side->names;
    Text arguments = {0}, command = {0}, printed = {0}, commands = {0};
    char calls[200];
    snprintf(calls, sizeof(calls), "%s/calls", side->folder);
    if (strncmp(step->line, "wait ", 5) == 0) {
        poll(NULL, 0, (int)(strtod(step->line + 5, NULL) * 1000));
    } else if (strncmp(step->line, "ask ", 4) == 0) {
        put_arguments(names, step->line + 7, &arguments);
        text_append(&command, "'%s' -p %s %s", real_cli(), names->port[step->line[5] - '1'],
                    text_chars(&arguments));
        run(text_chars(&command), &printed);
    } else {
        text_append(&arguments, "'%s'", real_cli());
        put_arguments(names, step->line + strlen("redis-cli"), &arguments);
        text_append(&command,
                    "yes yes | TERM=dumb strace -f -s 200000 -e trace=connect,sendto -o %s stdbuf "
                    "-o0 %s 2>&1",
                    calls, text_chars(&arguments));
        run(text_chars(&command), &printed);
        read_calls(names, calls, &commands);
        case_see(names, &commands, &printed, &step->seen);
    }
    text_deinit(&arguments);
    text_deinit(&command);
    text_deinit(&printed);
    text_deinit(&commands);
}

/* --- cases --- */

static bool write_text(const char *path, const Text *text)
{
    FILE *file = fopen(path, "w");
    bool written = file && fwrite(text_chars(text), 1, text->size, file) == text->size;
    if (file && fclose(file) != 0) written = false;
    if (!written) fprintf(stderr, "%s cannot be written\n", path);
    return written;
}

static void print_difference(const Text *wanted, const Text *found)
{
    Text command = {0}, printed = {0};
    char first[] = "/tmp/slotscope-wanted-XXXXXX", second[] = "/tmp/slotscope-found-XXXXXX";
    close(mkstemp(first));
    close(mkstemp(second));
    if (write_text(first, wanted) && write_text(second, found)) {
        text_append(&command, "diff -u '%s' '%s' | head -60", first, second);
        run(text_chars(&command), &printed);
    }
    printf("%s", text_chars(&printed));
    unlink(first);
    unlink(second);
    text_deinit(&command);
    text_deinit(&printed);
}

static bool is_same(const Text *a, const Text *b)
{
    return strcmp(text_chars(a), text_chars(b)) == 0;
}

/* Plays the case on real servers, or with `options` on virtual nodes. Exits if the nodes do not start. */
static void play(Case *story, const SideOptions *options, Text *result)
{
    Side side;
    bool is_open = options ? side_open_virtual(&side, story->nodes, options)
                           : side_open_real(&side, story->nodes);
    for (uint32_t i = 0; is_open && i < story->steps.count; i++)
        play_step(&side, &story->steps.items[i]);
    case_write(story, result);
    side_close(&side);
    if (!is_open) exit(2);
}

static bool check(const char *path, Case *story, const SideOptions *options)
{
    Text recorded = {0}, real[ATTEMPTS] = {{0}}, ours[ATTEMPTS] = {{0}};
    bool has_recording = is_recorded(options->profile), agree = false;
    case_write(story, &recorded);
    for (uint32_t i = 0; i < ATTEMPTS && !agree; i++) {
        play(story, NULL, &real[i]);
        play(story, options, &ours[i]);
        if (!has_recording) {
            case_sort_keys(&real[i]);
            case_sort_keys(&ours[i]);
        }
        for (uint32_t k = 0; k <= i; k++)
            agree |= is_same(&real[k], &ours[i]) || is_same(&real[i], &ours[k]);
    }
    bool is_current = !has_recording || is_same(&recorded, &real[0]);
    if (!is_current) print_difference(&recorded, &real[0]);
    if (!agree) print_difference(&real[0], &ours[0]);
    printf("%s (%s): virtual nodes %s%s\n", path, options->profile, agree ? "agree" : "DIFFER",
           is_current ? "" : "; real servers DIFFER from the recording");
    for (uint32_t i = 0; i < ATTEMPTS; i++) {
        text_deinit(&real[i]);
        text_deinit(&ours[i]);
    }
    text_deinit(&recorded);
    return agree && is_current;
}

static bool record(const char *path, Case *story)
{
    Text text = {0};
    play(story, NULL, &text);
    bool written = write_text(path, &text);
    text_deinit(&text);
    return written;
}

int main(int argc, char **argv)
{
    SideOptions options = {.profile = PROFILE_DEFAULT, .program = "build/slotscope", .port = 17600};
    bool fine = true, records = false;
    int at = 1;
    for (; at + 1 < argc && strncmp(argv[at], "--", 2) == 0; at++) {
        if (strcmp(argv[at], "--record") == 0) records = true;
        else if (strcmp(argv[at], "--profile") == 0) options.profile = argv[++at];
        else if (strcmp(argv[at], "--program") == 0) options.program = argv[++at];
        else if (strcmp(argv[at], "--port") == 0) options.port = (uint16_t)atoi(argv[++at]);
        else break;
    }
    if (at == argc || argv[at][0] == '-' || (records && !is_recorded(options.profile))) {
        fprintf(stderr,
                "usage: operators [--profile NAME] [--program SLOTSCOPE] [--port FIRST] CASE...\n"
                "       operators --record CASE...\n");
        return 2;
    }
    if (!real_choose_profile(options.profile)) return 2;
    real_choose_ports((uint16_t)(options.port + CASE_NODES_MAX));
    for (; at < argc; at++) {
        Case story;
        if (!case_read(&story, argv[at])) return 2;
        fine &= records ? record(argv[at], &story) : check(argv[at], &story, &options);
        case_deinit(&story);
    }
    return fine ? 0 : 1;
}
