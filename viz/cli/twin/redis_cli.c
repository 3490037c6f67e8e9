/* redis_cli.c -- see redis_cli.h. */
#include "viz/cli/twin/redis_cli.h"

#include "sim/base/text/ip.h"
#include "sim/base/text/scan.h"
#include "viz/os/capture.h"
#include "viz/os/options.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

constexpr uint32_t PARALLEL = 16; /* processes of redis-cli */

/* --- endpoints --- */

/* Is this a valid DNS name that does not begin with "-", which redis-cli would take for an option? */
static bool is_name(Slice name)
{
    IpText parsed;
    bool has_letter = false;
    for (uint32_t at = 0, end; at < name.size; at = end + 1) {
        for (end = at; end < name.size && name.chars[end] != '.';) end++;
        Slice label = {name.chars + at, end - at};
        if (ip_parse(label, &parsed) == IP_NAME) has_letter = true;
        else if (label.size == 0 || strspn(label.chars, "0123456789-_") < label.size) return false;
    }
    return has_letter && name.chars[0] != '-';
}

/* Is this a valid IP address or host name? An IPv6 address can have a zone, as in "fe80::1%eth0". */
static bool is_host(Slice host)
{
    IpText parsed;
    int64_t index;
    const char *percent = memchr(host.chars, '%', host.size);
    uint32_t size = percent ? (uint32_t)(percent - host.chars) : host.size;
    IpKind kind = ip_parse((Slice){host.chars, size}, &parsed);
    if (!percent) return kind == IP_V4 || kind == IP_V6 || is_name(host);
    Slice zone = {percent + 1, host.size - size - 1};
    return kind == IP_V6 && (is_name(zone) || slice_integer(zone, &index));
}

bool endpoint_parse(const char *text, Endpoint *endpoint)
{
    const char *colon = strrchr(text, ':');
    uint64_t port = 0;
    if (!colon || !options_number(colon + 1, UINT16_MAX, &port) || port == 0) return false;
    size_t size = (size_t)(colon - text);
    if (size >= 2 && text[0] == '[' && colon[-1] == ']') {
        text++;
        size -= 2;
    }
    if (size >= sizeof(endpoint->host) || !is_host((Slice){text, (uint32_t)size})) return false;
    snprintf(endpoint->host, sizeof(endpoint->host), "%.*s", (int)size, text);
    snprintf(endpoint->port, sizeof(endpoint->port), "%u", (unsigned)(uint16_t)port);
    return true;
}

void endpoint_append(const Endpoint *endpoint, Text *out)
{
    if (strchr(endpoint->host, ':')) text_append(out, "[%s]:%s", endpoint->host, endpoint->port);
    else text_append(out, "%s:%s", endpoint->host, endpoint->port);
}

/* --- options --- */

static const char *const flags[] = {
    "--tls", "--insecure", "--no-auth-warning", "--mptcp", "-c", "-2", "-3", "-4", "-6", NULL};
static const char *const with_value[] = {"-a",
                                         "--pass",
                                         "--user",
                                         "-t",
                                         "--sni",
                                         "--cacert",
                                         "--cert",
                                         "--key",
                                         "--cacertdir",
                                         "--tls-ciphers",
                                         "--tls-ciphersuites",
                                         NULL};
static const char *const addresses[] = {"-h", "-p", "-s", "-u", NULL};

static bool is_among(const char *word, const char *const *words)
{
    while (*words && strcmp(*words, word) != 0) words++;
    return *words != NULL;
}

/* Sets *err for a forbidden argument to redis-cli. It quotes only options, since another word could be a password. */
static bool refuse_option(const char *word, uint32_t position, Error *err)
{
    if (is_among(word, addresses))
        return error_set(err,
                         "%s after --: the address belongs in --connect HOST:PORT; for a password, "
                         "set REDISCLI_AUTH",
                         word);
    if (strcmp(word, "--askpass") == 0)
        return error_set(err, "--askpass would ask once for each command; set REDISCLI_AUTH");
    static const char remedy[] = "only connection options are passed on, such as --user, --tls and "
                                 "--cacert, each with its value as a separate word";
    if (word[0] == '-')
        return error_set(err, "%.*s after --: %s", options_name_size(word), word, remedy);
    return error_set(err, "word %" PRIu32 " after -- is not an option; %s", position + 1, remedy);
}

bool redis_cli_check_options(const RedisCli *cli, Error *err)
{
    for (uint32_t i = 0; i < cli->option_count; i++) {
        const char *word = cli->options[i];
        if (is_among(word, flags)) continue;
        if (!is_among(word, with_value)) return refuse_option(word, i, err);
        if (++i == cli->option_count) return error_set(err, "%s after -- requires a value", word);
    }
    return true;
}

bool redis_cli_has_credentials(const RedisCli *cli)
{
    static const char *const logins[] = {"-a", "--pass", "--cert", NULL};
    for (uint32_t i = 0; i < cli->option_count; i++)
        if (is_among(cli->options[i], logins)) return true;
    const char *redis = getenv("REDISCLI_AUTH"), *valkey = getenv("VALKEYCLI_AUTH");
    return (redis && *redis != '\0') || (valkey && *valkey != '\0');
}

/* --- requests --- */

static void write_connection(const RedisCli *cli, const Endpoint *endpoint, const char *format,
                             Capture *capture)
{
    const char *first[] = {cli->program, format, "-h", endpoint->host, "-p", endpoint->port};
    for (size_t i = 0; i < ARRAY_LENGTH(first); i++)
        array_push(NULL, &capture->arguments, first[i]);
    for (uint32_t i = 0; i < cli->option_count; i++) {
        /* A redirection must not lead to a node that was not to be asked. */
        if (strcmp(cli->options[i], "-c") == 0) continue;
        array_push(NULL, &capture->arguments, cli->options[i]);
        if (is_among(cli->options[i], with_value)) {
            i++;
            array_push(NULL, &capture->arguments, cli->options[i]);
        }
    }
}

static void write_arguments(const RedisCli *cli, const CliRequest *request, Capture *capture)
{
    /* Without --no-raw, an empty value and an error reply could not be recognised. */
    write_connection(cli, &request->endpoint, "--no-raw", capture);
    for (uint32_t i = 0; i < REQUEST_WORDS && request->words[i]; i++)
        array_push(NULL, &capture->arguments, request->words[i]);
}

/* Appends the first line of redis-cli's stderr that is not a warning, such as that about a password given with -a. */
static bool append_message(const Text *errors, Text *out)
{
    for (const char *line = text_chars(errors); *line != '\0';) {
        size_t size = strcspn(line, "\r\n");
        if (size > 0 && strncmp(line, "Warning:", strlen("Warning:")) != 0) {
            text_append_bytes(out, line, (uint32_t)size);
            return true;
        }
        line += size + strspn(line + size, "\r\n");
    }
    return false;
}

static void take_reply(const RedisCli *cli, const Capture *capture, CliRequest *request)
{
    Text *reply = &request->reply;
    /* After a wrong password redis-cli still sends the command, as the default user. */
    bool is_refused = strstr(text_chars(&capture->errors), "AUTH failed") != NULL &&
                      strstr(text_chars(&capture->output), "NOAUTH") != NULL;
    request->has_reply = capture->end == CAPTURE_EXITED && capture->output.size > 0 && !is_refused;
    if (request->has_reply)
        text_append_bytes(reply, text_chars(&capture->output), capture->output.size);
    else if (capture->end == CAPTURE_TIMED_OUT)
        text_append(reply, "no answer within %" PRIu32 " s", cli->timeout_s);
    else if (capture->end == CAPTURE_TOO_LARGE)
        text_append(reply, "the reply is larger than %" PRIu32 " MiB", CAPTURE_SIZE_MAX >> 20);
    else if (!append_message(&capture->errors, reply))
        text_append(reply, "%s printed nothing", cli->program);
}

/* Runs redis-cli once for each request, and stores the replies. Returns CAPTURE_EXITED, or why it could not start. */
static CaptureEnd send_with(const RedisCli *cli, CliRequest *requests, uint32_t count, Error *err)
{
    Capture *captures = mem_alloc(NULL, count * sizeof(*captures));
    CaptureEnd end = CAPTURE_EXITED;
    for (uint32_t i = 0; i < count; i++) write_arguments(cli, &requests[i], &captures[i]);
    capture_run(captures, count, &(CaptureBatch){PARALLEL, .seconds = cli->timeout_s});
    for (uint32_t i = 0; i < count; i++) {
        if (captures[i].end != CAPTURE_NOT_FOUND && captures[i].end != CAPTURE_NOT_STARTED)
            continue;
        end = captures[i].end;
        error_set(err, "%s cannot be started: %s; name the program with --cli", cli->program,
                  text_chars(&captures[i].errors));
    }
    for (uint32_t i = 0; i < count; i++) {
        if (end == CAPTURE_EXITED) take_reply(cli, &captures[i], &requests[i]);
        capture_deinit(&captures[i]);
    }
    mem_free(NULL, captures, count * sizeof(*captures));
    return end;
}

bool redis_cli_send(RedisCli *cli, CliRequest *requests, uint32_t count, Error *err)
{
    /* valkey-cli is first because it reads the password variables of both programs. */
    static const char *const programs[] = {"valkey-cli", "redis-cli"};
    if (cli->program) return send_with(cli, requests, count, err) == CAPTURE_EXITED;
    for (size_t i = 0; i < ARRAY_LENGTH(programs); i++) {
        cli->program = programs[i];
        CaptureEnd end = send_with(cli, requests, count, err);
        if (end != CAPTURE_NOT_FOUND) return end == CAPTURE_EXITED;
    }
    return error_set(err,
                     "--connect needs valkey-cli or redis-cli, and neither is in PATH; install "
                     "one, or name it with --cli");
}

/* --- batches --- */

/* Returns the first command of the batch, or else the others unless the first has failed. */
static Slice commands_of(const CliBatch *batch, bool is_first)
{
    Slice all = {text_chars(&batch->commands), batch->commands.size};
    uint32_t end = all.size > 0 ? scan_until(all, 0, "\n") + 1 : 0;
    if (is_first) return (Slice){all.chars, end};
    bool has_failed =
        batch->replies.size == 0 || scan_starts(slice_of(batch->replies.chars), "ERROR");
    return scan_from(all, has_failed ? all.size : end);
}

/* After a lost connection, a reply may be missing, and the later ones would be taken for those of other commands. */
static void take_replies(const Capture *capture, CliBatch *batch)
{
    Text message = {0};
    uint32_t size = append_message(&capture->errors, &message) ? 0 : capture->output.size;
    while (size > 0 && capture->output.chars[size - 1] != '\n') size--;
    text_append_bytes(&batch->replies, text_chars(&capture->output), size);
    text_deinit(&message);
}

void redis_cli_send_batches(const RedisCli *cli, CliBatch *batches, uint32_t count,
                            uint32_t seconds)
{
    Capture *captures = mem_alloc(NULL, count * sizeof(*captures));
    uint32_t *places = mem_alloc(NULL, count * sizeof(*places));
    for (uint32_t i = 0; i < count; i++) text_clear(&batches[i].replies);
    for (int round = 0; round < 2; round++) {
        uint32_t used = 0;
        for (uint32_t i = 0; i < count; i++) {
            Slice commands = commands_of(&batches[i], round == 0);
            if (commands.size == 0) continue;
            captures[used] = (Capture){.input = commands};
            write_connection(cli, &batches[i].endpoint, "--csv", &captures[used]);
            places[used++] = i;
        }
        capture_run(captures, used, &(CaptureBatch){PARALLEL, .seconds = seconds});
        for (uint32_t i = 0; i < used; i++) {
            take_replies(&captures[i], &batches[places[i]]);
            capture_deinit(&captures[i]);
        }
    }
    mem_free(NULL, places, count * sizeof(*places));
    mem_free(NULL, captures, count * sizeof(*captures));
}
