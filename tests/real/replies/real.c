/* real.c -- a redis-server process of our own: started on free ports of loopback in a directory of
 * its own, ended by its process number. */
#include "tests/real/replies/compare.h"

#include "sim/config/rule.h"

#include <arpa/inet.h>
#include <errno.h>
#include <glob.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

struct Real {
    pid_t pid; /* 0: does not run */
    Wire wire;
    uint16_t port, bus;
    char ip[ADDRESS_SIZE], directory[128], version[32];
};

/* Below those that a kernel gives to connections: a server that starts again finds its port free. */
#define PORT_FIRST 15000
#define PORT_COUNT 17000

static uint16_t ports_from; /* 0: not chosen */
static uint32_t tried;      /* ports, since then */

void real_choose_ports(uint16_t first)
{
    ports_from = first;
    tried = 0;
}

/* One program under two names; Debian's redis-tools has it without the service. */
#define DEBIAN_PROGRAM "redis-check-rdb"

static const char *program = DEBIAN_PROGRAM;
static bool protects_bus;

bool real_choose_profile(const char *profile)
{
    Release chosen;
    Error err = {{0}};
    if (!release_find(profile, &chosen, &err)) {
        fprintf(stderr, "compare: %s\n", err.text);
        return false;
    }
    bool is_debian = profile_nearest(chosen) == PROFILE_REDIS_7_0;
    const char *variable = chosen.product == PRODUCT_VALKEY ? "VALKEY" : "REDIS";
    protects_bus = rule_is_standard(RULE_BUS_PROTECTED, chosen);
    program = is_debian ? DEBIAN_PROGRAM : getenv(variable);
    if (is_debian || (program && program[0] == '/' && access(program, X_OK) == 0)) return true;
    fprintf(stderr,
            "compare: %s needs the absolute path of its server in %s; `make servers PROFILE=%s` "
            "installs one\n",
            profile, variable, profile);
    return false;
}

const char *real_cli(void)
{
    static char path[512];
    const char *server = strrchr(program, '-');
    if (strcmp(program, DEBIAN_PROGRAM) == 0 || !server) return "redis-cli";
    snprintf(path, sizeof(path), "%.*s-cli", (int)(server - program), program);
    return path;
}

static uint16_t free_port(void)
{
    int one = 1;
    for (int i = 0; i < 1000; i++) {
        uint32_t number = (uint32_t)getpid() * 97 + tried++;
        uint32_t port = ports_from ? ports_from + tried % 1000 : PORT_FIRST + number % PORT_COUNT;
        struct sockaddr_in address = {.sin_family = AF_INET};
        address.sin_port = htons((uint16_t)port);
        address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        int probe = socket(AF_INET, SOCK_STREAM, 0);
        /* As the server does: the closed connections of an earlier one do not occupy the port. */
        if (probe >= 0) setsockopt(probe, SOL_SOCKET, SO_REUSEADDR, &one, sizeof(one));
        bool bound = probe >= 0 && bind(probe, (struct sockaddr *)&address, sizeof(address)) == 0;
        if (probe >= 0) close(probe);
        if (bound) return ntohs(address.sin_port);
    }
    return 0;
}

static void run_server(const Real *real)
{
    char port_text[8], bus_text[8];
    /* For protected mode 127.0.0.1 alone is loopback. */
    const char *is_protected = strcmp(real->ip, "127.0.0.1") == 0 ? "yes" : "no";
    snprintf(port_text, sizeof(port_text), "%u", real->port);
    snprintf(bus_text, sizeof(bus_text), "%u", real->bus);
    prctl(PR_SET_PDEATHSIG, SIGKILL); /* it never outlives us */
    if (chdir(real->directory) != 0) _exit(127);
    execlp(program, "redis-server", "redis.conf", "--port", port_text, "--cluster-port", bus_text,
           "--bind", real->ip, "--bind-source-addr", real->ip, "--protected-mode", is_protected,
           "--logfile", "log", (char *)NULL);
    _exit(127);
}

/* Tries for five seconds: the server needs some milliseconds to listen. */
static bool connect_to(Real *real)
{
    for (int i = 0; i < 1250 && real_runs(real); i++) {
        if (wire_open(&real->wire, real->ip, real->port)) return true;
        poll(NULL, 0, 4);
    }
    fprintf(stderr, "compare: redis-server does not start at port %u; is the package there?\n",
            real->port);
    return false;
}

/* Its version; false: it is the server of another program, which was faster to take the port. */
static bool read_about(Real *real)
{
    Slices words = {0};
    Text reply = {0};
    int pid = 0;
    array_push(NULL, &words, slice_of("INFO"));
    array_push(NULL, &words, slice_of("server"));
    if (real_ask(real, &words, &reply)) {
        const char *version = strstr(text_chars(&reply), "redis_version:");
        const char *process = strstr(text_chars(&reply), "process_id:");
        if (version) sscanf(version, "redis_version:%31[^\r]", real->version);
        if (process) sscanf(process, "process_id:%d", &pid);
    }
    array_deinit(NULL, &words);
    text_deinit(&reply);
    return pid == (int)real->pid;
}

Real *real_prepare(const char *parent)
{
    Real *real = calloc(1, sizeof(*real));
    if (!real) abort();
    real->port = free_port();
    real->bus = free_port();
    real->wire = WIRE_CLOSED;
    real_move(real, "127.0.0.1");
    snprintf(real->directory, sizeof(real->directory), "%s/slotscope-compare-XXXXXX", parent);
    if (mkdtemp(real->directory)) return real;
    fprintf(stderr, "compare: cannot make %s: %s\n", real->directory, strerror(errno));
    free(real);
    return NULL;
}

static bool write_conf(const Real *real, const char *conf)
{
    char path[160];
    snprintf(path, sizeof(path), "%s/redis.conf", real->directory);
    FILE *file = fopen(path, "w");
    if (!file) return false;
    if (protects_bus) fputs("cluster-bus-port-protected-mode no\n", file);
    fprintf(file, "cluster-enabled yes\nsave \"\"\nappendonly no\nenable-debug-command yes\n%s",
            conf);
    return fclose(file) == 0;
}

void real_wipe(Real *real)
{
    static const char *const patterns[] = {"nodes.conf", "dump.rdb", "appendonlydir/*"};
    for (size_t i = 0; i < ARRAY_LENGTH(patterns); i++) {
        char pattern[160];
        glob_t files = {0};
        snprintf(pattern, sizeof(pattern), "%s/%s", real->directory, patterns[i]);
        if (glob(pattern, 0, NULL, &files) != 0) continue;
        for (size_t k = 0; k < files.gl_pathc; k++) unlink(files.gl_pathv[k]);
        globfree(&files);
    }
}

bool real_run(Real *real, const char *conf)
{
    if (conf && !write_conf(real, conf)) return false;
    real->pid = fork();
    if (real->pid == 0) run_server(real);
    if (real->pid < 0) real->pid = 0;
    return real->pid > 0 && connect_to(real);
}

Real *real_start(void)
{
    for (int i = 0; i < 5; i++) {
        Real *real = real_prepare("/tmp");
        if (!real) return NULL;
        if (real_run(real, "") && read_about(real)) return real;
        real_stop(real);
    }
    return NULL;
}

void real_move(Real *real, const char *ip)
{
    snprintf(real->ip, sizeof(real->ip), "%s", ip);
}

void real_signal(Real *real, int signal)
{
    if (real->pid == 0) return;
    kill(real->pid, signal);
    if (signal != SIGKILL) return;
    waitpid(real->pid, NULL, 0);
    real->pid = 0;
}

bool real_runs(Real *real)
{
    if (real->pid > 0 && waitpid(real->pid, NULL, WNOHANG) == real->pid) real->pid = 0;
    return real->pid > 0;
}

void real_stop(Real *real)
{
    char command[160];
    if (!real) return;
    wire_close(&real->wire);
    real_signal(real, SIGKILL);
    snprintf(command, sizeof(command), "rm -r '%s'", real->directory);
    if (system(command) != 0) fprintf(stderr, "compare: %s stays\n", real->directory);
    free(real);
}

bool real_ask(Real *real, const Slices *words, Text *reply)
{
    return wire_ask(&real->wire, words, reply);
}

const char *real_directory(const Real *real)
{
    return real->directory;
}

const char *real_ip(const Real *real)
{
    return real->ip;
}

uint16_t real_port(const Real *real)
{
    return real->port;
}

uint16_t real_bus(const Real *real)
{
    return real->bus;
}

const char *real_version(const Real *real)
{
    return real->version;
}

uint64_t real_cpu_ns(const Real *real)
{
    char path[64];
    unsigned long long ns = 0;
    snprintf(path, sizeof(path), "/proc/%d/task/%d/schedstat", (int)real->pid, (int)real->pid);
    FILE *file = fopen(path, "r");
    if (!file) return 0;
    if (fscanf(file, "%llu", &ns) != 1) ns = 0;
    fclose(file);
    return ns;
}
