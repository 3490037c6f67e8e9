/* side.c -- starts and stops the real or virtual nodes on which redis-cli plays a case (side.h). */
#include "tests/real/operators/real/side.h"

#include <dirent.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define CONF "cluster-node-timeout 2000\nrepl-diskless-sync-delay 0\n"

static bool make_folder(Side *side, uint32_t nodes)
{
    *side = (Side){.names.nodes = nodes, .folder = "/tmp/slotscope-operators-XXXXXX"};
    if (mkdtemp(side->folder)) return true;
    perror("operators: cannot create a folder in /tmp");
    return false;
}

/* Waits up to ten seconds for the node to listen. */
static bool read_names(CaseNames *names, uint32_t node, uint16_t port)
{
    Slice request[] = {slice_of("CLUSTER"), slice_of("MYID")};
    Slices words = {.items = request, .count = 2};
    Text reply = {0};
    Wire wire = WIRE_CLOSED;
    snprintf(names->ip[node], sizeof(names->ip[node]), "127.0.0.1");
    snprintf(names->port[node], sizeof(names->port[node]), "%u", port);
    for (int i = 0; i < 100 && !wire_open(&wire, names->ip[node], port); i++) poll(NULL, 0, 100);
    bool has_id = wire_ask(&wire, &words, &reply) &&
                  sscanf(text_chars(&reply), "$40\r\n%40s", names->id[node]) == 1;
    if (!has_id) fprintf(stderr, "operators: no node replies at port %u\n", port);
    wire_close(&wire);
    text_deinit(&reply);
    return has_id;
}

bool side_open_real(Side *side, uint32_t nodes)
{
    if (!make_folder(side, nodes)) return false;
    for (uint32_t i = 0; i < nodes; i++) {
        side->reals[i] = real_prepare(side->folder);
        if (!side->reals[i] || !real_run(side->reals[i], CONF)) return false;
        if (!read_names(&side->names, i, real_port(side->reals[i]))) return false;
    }
    return true;
}

static bool write_scenario(const char *path, uint32_t nodes)
{
    FILE *file = fopen(path, "w");
    if (!file) return false;
    fprintf(file, "for _ = 1, %u do node { conf = [[%s]] } end\n", nodes, CONF);
    return fclose(file) == 0;
}

bool side_open_virtual(Side *side, uint32_t nodes, const SideOptions *options)
{
    char scenario[96], port[8];
    if (!make_folder(side, nodes)) return false;
    snprintf(scenario, sizeof(scenario), "%s/nodes.lua", side->folder);
    snprintf(port, sizeof(port), "%u", options->port);
    if (!write_scenario(scenario, nodes)) return false;
    fflush(stdout);
    side->serving = fork();
    if (side->serving == 0) {
        prctl(PR_SET_PDEATHSIG, SIGKILL);
        if (freopen("/dev/null", "w", stdout))
            execl(options->program, "slotscope", "serve", scenario, "--profile", options->profile,
                  "--port", port, (char *)NULL);
        perror(options->program);
        _exit(127);
    }
    for (uint32_t i = 0; i < nodes; i++) {
        if (!read_names(&side->names, i, (uint16_t)(options->port + i))) return false;
    }
    return true;
}

void side_close(Side *side)
{
    for (uint32_t i = 0; i < side->names.nodes; i++) real_stop(side->reals[i]);
    if (side->serving > 0) {
        kill(side->serving, SIGKILL);
        waitpid(side->serving, NULL, 0);
    }
    DIR *folder = opendir(side->folder);
    if (!folder) return;
    for (const struct dirent *file = readdir(folder); file; file = readdir(folder))
        /* NOLINTNEXTLINE(clang-analyzer-unix.StdCLibraryFunctions): an open folder has a descriptor */
        unlinkat(dirfd(folder), file->d_name, 0);
    closedir(folder);
    rmdir(side->folder);
}
