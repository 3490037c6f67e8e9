/* launch.c -- see launch.h. It uses fork, because uv_spawn cannot create a process group within the session. */
#include "viz/os/launch.h"

#include "viz/os/interrupt.h"
#include "viz/os/process_tree.h"
#include "viz/os/progress.h"
#include "viz/os/report.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* A signal repeated within this time is forwarded only once: timeout(1) signals a process and then its group. */
#define REPEAT_SECONDS 0.1

static const int forwarded[] = {SIGINT,  SIGTERM, SIGHUP, SIGQUIT, SIGUSR1, SIGUSR2, SIGTSTP,
#ifdef SIGWINCH
                                SIGWINCH
#endif
};

struct Launch {
    pid_t pid;         /* of the user's command; also the ID of its process group */
    pid_t guard;       /* a helper process that ends the user's command if this process dies */
    int start;         /* pipe that sends the environment to the forked child, which execs on EOF */
    int lifeline;      /* a pipe to the guard process, which sees EOF on it if this process dies */
    int terminal;      /* the controlling terminal, or -1 */
    int input, output; /* the pipes to and from a piped command, or -1 */
    int failure;       /* a pipe on which a piped command reports that exec has failed, or -1 */
    Text variables;    /* environment variables for the command: NUL-terminated names and values */
    Pids spared;       /* descendants that the command did not start, and that must not be killed */
    bool forwards_signals, has_ended, has_failed;
    bool has_terminal, waits_for_terminal;
    int status;
    struct sigaction previous[ARRAY_LENGTH(forwarded)];
};

/* --- signals --- */

static volatile sig_atomic_t target_group, child_changed, stop_requested;
static volatile sig_atomic_t last_signal;
/* When a signal was last forwarded. This is safe because only the handler uses it, and handlers do not nest. */
static volatile double last_signal_at;

static void on_child(int number)
{
    (void)number;
    child_changed = 1;
}

static void forward(int number)
{
    int saved = errno;
    double now = progress_clock();
    if (number != last_signal || now - last_signal_at >= REPEAT_SECONDS) {
        last_signal = number;
        last_signal_at = now;
        kill(-target_group, number);
        if (number == SIGTSTP) stop_requested = 1;
        else kill(-target_group, SIGCONT); /* a stopped process would not handle the signal */
    }
    errno = saved;
}

static void handle(int number, void (*handler)(int))
{
    struct sigaction action = {.sa_handler = handler, .sa_flags = SA_RESTART};
    sigfillset(&action.sa_mask);
    sigaction(number, &action, NULL);
}

/* Installs handlers that forward signals to the command's group. An ignored signal (SIGHUP under nohup) stays so. */
static void forward_signals(Launch *launch)
{
    target_group = launch->pid;
    for (size_t i = 0; i < ARRAY_LENGTH(forwarded); i++) {
        sigaction(forwarded[i], NULL, &launch->previous[i]);
        if (launch->previous[i].sa_handler != SIG_IGN) handle(forwarded[i], forward);
    }
    if (interrupt_signal) kill(-launch->pid, interrupt_signal);
}

/* --- the two child processes --- */

static void read_all(int pipe, Text *text)
{
    char bytes[4096];
    for (;;) {
        ssize_t size = read(pipe, bytes, sizeof(bytes));
        if (size > 0) text_append_bytes(text, bytes, (uint32_t)size);
        else if (size == 0 || errno != EINTR) return;
    }
}

/* Reads names and values from the pipe into the environment. Returns false if the final empty name is missing, which
 * means that the start was cancelled. */
static bool receive_variables(int pipe)
{
    Text received = {0};
    read_all(pipe, &received);
    close(pipe);
    const char *name = text_chars(&received), *end = name + received.size;
    while (name < end && *name != '\0') {
        const char *value = name + strlen(name) + 1;
        if (value >= end) break;
        setenv(name, value, 1);
        name = value + strlen(value) + 1;
    }
    bool is_complete = name < end && *name == '\0';
    text_deinit(&received);
    return is_complete;
}

[[noreturn]] static void become_command(const Launch *launch, const char *const *words,
                                        uint32_t count)
{
    signal(SIGPIPE, SIG_DFL); /* main() ignores SIGPIPE and SIGXFSZ; the command must not */
    signal(SIGXFSZ, SIG_DFL);
    /* A shell starts background jobs with SIGINT ignored. slotscope obeys it anyway, so the command should too. */
    signal(SIGINT, SIG_DFL);
    if (!receive_variables(launch->start)) _exit(LAUNCH_NOT_EXECUTABLE);
    char **arguments = mem_alloc(NULL, (count + 1) * sizeof(*arguments));
    memcpy(arguments, words, count * sizeof(*arguments));
    execvp(words[0], arguments);
    int status = launch_report_failure(words[0], errno);
    while (launch->failure >= 0 && write(launch->failure, "", 1) < 0 && errno == EINTR) continue;
    _exit(status);
}

static void close_pipes(Launch *launch)
{
    launch_close_input(launch);
    if (launch->output >= 0) close(launch->output);
    launch->output = -1;
}

[[noreturn]] static void become_guard(int pipe, Launch *launch)
{
    Text nothing = {0};
    close(launch->start);
    close_pipes(launch);
    for (int stream = STDIN_FILENO; stream <= STDERR_FILENO; stream++)
        if (stream != pipe) close(stream);
    read_all(pipe, &nothing);
    process_tree_end(launch->pid, launch->pid, &launch->spared);
    _exit(0);
}

/* Forks a process in a new group, with a pipe to it. *end is the reading end in the child, and the writing end in the
 * parent. */
static pid_t fork_with_pipe(int *end)
{
    int ends[2];
    if (pipe(ends) != 0) return -1;
    pid_t pid = fork();
    int failure = errno;
    if (pid >= 0) setpgid(pid, pid); /* in both processes, since either may run first */
    close(ends[pid == 0]);
    *end = ends[pid != 0];
    errno = failure;
    return pid;
}

/* Like fork_with_pipe, and connects the child's standard input and output to this process. */
static pid_t fork_piped(Launch *launch)
{
    int input[2], output[2], report[2];
    if (pipe(input) != 0) return -1;
    bool has_output = pipe(output) == 0;
    bool has_report = has_output && pipe(report) == 0;
    pid_t pid = has_report ? fork_with_pipe(&launch->start) : -1;
    int failure = errno;
    if (has_report) {
        close(report[pid != 0]);
        launch->failure = report[pid == 0];
        fcntl(launch->failure, F_SETFD, FD_CLOEXEC);
        fcntl(launch->failure, F_SETFL, O_NONBLOCK);
    }
    if (pid == 0) {
        dup2(input[0], STDIN_FILENO);
        dup2(output[1], STDOUT_FILENO);
    }
    close(input[0]);
    launch->input = input[1];
    if (has_output) {
        close(output[1]);
        launch->output = output[0];
        fcntl(launch->input, F_SETFL, O_NONBLOCK);
        fcntl(launch->output, F_SETFL, O_NONBLOCK);
    }
    if (pid == 0) close_pipes(launch);
    errno = failure;
    return pid;
}

Launch *launch_prepare(const char *const *words, uint32_t count, LaunchStreams streams, Error *err)
{
    Launch *launch = mem_alloc(NULL, sizeof(*launch));
    launch->start = launch->lifeline = launch->terminal = launch->input = launch->output = -1;
    launch->failure = -1;
    handle(SIGCHLD, on_child);
    process_tree_adopt(&launch->spared);
    launch->pid = streams == LAUNCH_PIPED ? fork_piped(launch) : fork_with_pipe(&launch->start);
    if (launch->pid == 0) become_command(launch, words, count);
    launch->guard = launch->pid > 0 ? fork_with_pipe(&launch->lifeline) : -1;
    if (launch->guard == 0) become_guard(launch->lifeline, launch);
    if (launch->guard > 0) {
        array_push(NULL, &launch->spared, launch->guard);
        return launch;
    }
    error_set(err, "no process can be created for \"%s\": %s", words[0], strerror(errno));
    launch_finish(launch);
    return NULL;
}

/* --- the terminal --- */

/* Makes the command the terminal's foreground job. Returns false if this process is not in the foreground itself. */
static bool give_terminal(Launch *launch)
{
    launch->has_terminal = launch->terminal >= 0 && tcgetpgrp(launch->terminal) == getpgrp() &&
                           tcsetpgrp(launch->terminal, launch->pid) == 0;
    return launch->has_terminal;
}

static void take_terminal(Launch *launch)
{
    if (launch->has_terminal) tcsetpgrp(launch->terminal, getpgrp());
    launch->has_terminal = false;
}

/* Returns true if this process leads its own job on a terminal. Otherwise its group includes a script or a pipeline,
 * which should keep the keyboard and Ctrl-C. */
static bool is_interactive_job(void)
{
    return getpgrp() == getpid() && isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
}

/* Stops this process after Ctrl-Z has stopped the user's command, because the shell would not notice otherwise. */
static void suspend(Launch *launch)
{
    bool had_terminal = launch->has_terminal;
    stop_requested = 0;
    take_terminal(launch);
    handle(SIGTSTP, SIG_DFL);
    kill(had_terminal ? 0 : getpid(), SIGTSTP);
    handle(SIGTSTP, forward);
    if (had_terminal) give_terminal(launch);
    kill(-launch->pid, SIGCONT);
}

/* --- the run --- */

void launch_set(Launch *launch, const char *name, const char *value)
{
    text_append_bytes(&launch->variables, name, (uint32_t)strlen(name) + 1);
    text_append_bytes(&launch->variables, value, (uint32_t)strlen(value) + 1);
}

void launch_start(Launch *launch)
{
    Text *variables = &launch->variables;
    launch->forwards_signals = launch->output < 0;
    if (launch->forwards_signals) {
        launch->terminal = open("/dev/tty", O_RDWR | O_CLOEXEC);
        /* This process must be able to print, and to take the terminal back, from the background. */
        signal(SIGTTOU, SIG_IGN);
        forward_signals(launch);
        if (is_interactive_job()) give_terminal(launch);
    }
    text_append_bytes(variables, "", 1);
    for (uint32_t sent = 0; sent < variables->size;) {
        ssize_t size = write(launch->start, variables->chars + sent, variables->size - sent);
        if (size < 0 && errno != EINTR) break;
        if (size > 0) sent += (uint32_t)size;
    }
    close(launch->start);
    launch->start = -1;
}

void launch_write(Launch *launch, Slice line)
{
    while (launch->input >= 0 && write(launch->input, line.chars, line.size) < 0 && errno == EINTR)
        continue;
}

void launch_close_input(Launch *launch)
{
    if (launch->input >= 0) close(launch->input);
    launch->input = -1;
}

void launch_read(Launch *launch, Text *output, uint32_t most)
{
    char bytes[4096];
    for (ssize_t size = 1; size > 0 && output->size < most;) {
        size = read(launch->output, bytes, sizeof(bytes));
        if (size > 0) text_append_bytes(output, bytes, (uint32_t)size);
    }
}

bool launch_has_failed(Launch *launch)
{
    char byte;
    if (read(launch->failure, &byte, 1) == 1) launch->has_failed = true;
    return launch->has_failed;
}

static void take_change(Launch *launch, int change)
{
    if (!WIFSTOPPED(change)) {
        launch->has_ended = true;
        launch->status = WIFEXITED(change) ? WEXITSTATUS(change) : LAUNCH_SIGNAL + WTERMSIG(change);
    } else if (WSTOPSIG(change) == SIGTTIN || WSTOPSIG(change) == SIGTTOU) {
        launch->waits_for_terminal = true;
    } else if (launch->has_terminal || stop_requested) {
        suspend(launch);
    }
}

bool launch_poll(Launch *launch, int *status)
{
    if (child_changed) {
        int change;
        child_changed = 0;
        for (pid_t pid; (pid = waitpid(-1, &change, WNOHANG | WUNTRACED)) > 0;)
            if (pid == launch->pid) take_change(launch, change);
    }
    if (launch->waits_for_terminal && give_terminal(launch)) {
        launch->waits_for_terminal = false;
        kill(-launch->pid, SIGCONT);
    }
    *status = launch->status;
    return launch->has_ended;
}

bool launch_finish(Launch *launch)
{
    if (!launch) return false;
    for (size_t i = 0; launch->forwards_signals && i < ARRAY_LENGTH(forwarded); i++)
        sigaction(forwarded[i], &launch->previous[i], NULL);
    bool has_left_some = launch->pid > 0 &&
                         process_tree_end(launch->pid, getpid(), &launch->spared) &&
                         launch->has_ended;
    take_terminal(launch);
    if (launch->guard > 0 && waitpid(launch->guard, NULL, WNOHANG) == 0) {
        kill(launch->guard, SIGKILL);
        waitpid(launch->guard, NULL, 0);
    }
    close_pipes(launch);
    if (launch->start >= 0) close(launch->start);
    if (launch->failure >= 0) close(launch->failure);
    if (launch->lifeline >= 0) close(launch->lifeline);
    if (launch->terminal >= 0) close(launch->terminal);
    text_deinit(&launch->variables);
    array_deinit(NULL, &launch->spared);
    mem_free(NULL, launch, sizeof(*launch));
    return has_left_some;
}
