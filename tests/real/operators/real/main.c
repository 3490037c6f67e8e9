/* main.c -- the cases played by redis-cli on real redis-servers, and compared with what is recorded.
 *
 *     build/operators [--record] CASE...
 *
 * What redis-cli sends is read from its system calls (strace), for redis-servers do not show the
 * commands of administrators to MONITOR. */
#include "tests/real/operators/operators.h"
#include "tests/real/replies/compare.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FILES_MAX 64

typedef struct Servers {
    Real *reals[CASE_NODES_MAX];
    CaseNames names;
    const char *folder;
} Servers;

/* --- servers --- */

static void read_id(Servers *servers, uint32_t node)
{
    Slices words = {0};
    Text reply = {0};
    array_push(NULL, &words, slice_of("CLUSTER"));
    array_push(NULL, &words, slice_of("MYID"));
    if (real_ask(servers->reals[node], &words, &reply))
        sscanf(text_chars(&reply), "$40\r\n%40s", servers->names.id[node]);
    array_deinit(NULL, &words);
    text_deinit(&reply);
}

static bool open_servers(Servers *servers, uint32_t nodes)
{
    CaseNames *names = &servers->names;
    names->nodes = nodes;
    for (uint32_t i = 0; i < nodes; i++) {
        servers->reals[i] = real_prepare(servers->folder);
        if (!servers->reals[i]) return false;
        if (!real_run(servers->reals[i], "cluster-node-timeout 2000\nrepl-diskless-sync-delay 0\n"))
            return false;
        snprintf(names->ip[i], sizeof(names->ip[i]), "127.0.0.1");
        snprintf(names->port[i], sizeof(names->port[i]), "%u", real_port(servers->reals[i]));
        read_id(servers, i);
    }
    return true;
}

/* --- what strace saw --- */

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

static void play_step(Servers *servers, CaseStep *step)
{
    const CaseNames *names = &servers->names;
    Text arguments = {0}, command = {0}, printed = {0}, commands = {0};
    char calls[200];
    snprintf(calls, sizeof(calls), "%s/calls", real_directory(servers->reals[0]));
    if (strncmp(step->line, "wait ", 5) == 0) {
        poll(NULL, 0, (int)(strtod(step->line + 5, NULL) * 1000));
    } else if (strncmp(step->line, "ask ", 4) == 0) {
        put_arguments(names, step->line + 7, &arguments);
        text_append(&command, "redis-cli -p %s %s", names->port[step->line[5] - '1'],
                    text_chars(&arguments));
        run(text_chars(&command), &printed);
    } else {
        put_arguments(names, step->line, &arguments);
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

/* The recorded file, and what redis-cli does today. */
static bool show_difference(const char *path, const char *folder, const Text *now)
{
    Text command = {0}, printed = {0};
    char fresh[200];
    snprintf(fresh, sizeof(fresh), "%s/now", folder);
    if (write_text(fresh, now)) {
        text_append(&command, "diff -u '%s' '%s' | head -40", path, fresh);
        run(text_chars(&command), &printed);
    }
    printf("%s: %s\n%s", path,
           printed.size > 0 ? "redis-cli does something else today" : "as recorded",
           text_chars(&printed));
    bool same = printed.size == 0;
    text_deinit(&command);
    text_deinit(&printed);
    return same;
}

static bool play(const char *path, bool record)
{
    Case story;
    Text text = {0};
    Servers servers = {.folder = "/tmp"};
    if (!case_read(&story, path)) return false;
    bool fine = open_servers(&servers, story.nodes);
    for (uint32_t i = 0; fine && i < story.steps.count; i++)
        play_step(&servers, &story.steps.items[i]);
    case_write(&story, &text);
    if (fine && record) fine = write_text(path, &text);
    else if (fine) fine = show_difference(path, real_directory(servers.reals[0]), &text);
    for (uint32_t i = 0; i < story.nodes; i++) {
        if (servers.reals[i]) real_stop(servers.reals[i]);
    }
    case_deinit(&story);
    text_deinit(&text);
    return fine;
}

int main(int argc, char **argv)
{
    bool fine = argc > 1, record = argc > 1 && strcmp(argv[1], "--record") == 0;
    for (int i = record ? 2 : 1; i < argc; i++) fine = play(argv[i], record) && fine;
    if (argc < 2) fprintf(stderr, "usage: operators [--record] CASE...\n");
    return fine ? 0 : 1;
}
