/* read_pods.c -- This file reads the table of `kubectl get pods -o wide` (reading.h). Each row is recognised by itself,
 * because grep and --no-headers remove the heading. */
#include "sim/base/text/scan.h"
#include "sim/twin/read/reading.h"

#include <string.h>

/* Returns whether the columns READY, STATUS and RESTARTS begin at this word, as in "1/1 Running 0". */
static bool has_pod_columns(const Words *words, uint32_t ready)
{
    if (ready + 3 >= words->count) return false;
    const Slice *at = &words->items[ready];
    if (slice_is(at[0], "ready")) return slice_is(at[1], "status") && slice_is(at[2], "restarts");
    return scan_is_all(at[0], SCAN_DIGITS "/") && scan_has(at[0], "/") &&
           scan_at(at[1], 0, SCAN_UPPER) && scan_is_all(at[2], SCAN_DIGITS);
}

static TwinPod parse_pod(const Words *words, uint32_t ready, Slice ip)
{
    TwinPod pod = {0};
    Slice name = words->items[ready - 1];
    line_copy(scan_starts(name, "pod/") ? scan_from(name, 4) : name, pod.name, sizeof(pod.name));
    if (ready > 1) line_copy(words->items[0], pod.namespace_name, sizeof(pod.namespace_name));
    if (ip_parse(ip, &pod.ip) == IP_NAME) pod.ip = (IpText){0};
    pod.is_running = pod.ip.chars[0] && slice_is(words->items[ready + 1], "running");
    return pod;
}

/* A later row of the same pod, as from --watch or a second table, replaces the earlier one. */
static void add_pod(Twin *twin, TwinPod pod)
{
    for (uint32_t i = 0; i < twin->pods.count; i++) {
        TwinPod *old = &twin->pods.items[i];
        if (strcmp(old->name, pod.name) != 0 ||
            strcmp(old->namespace_name, pod.namespace_name) != 0)
            continue;
        *old = pod;
        return;
    }
    array_push(NULL, &twin->pods, pod);
}

bool reading_pod(Reading *reading)
{
    const Words *words = &reading->words;
    uint32_t ready = has_pod_columns(words, 1) ? 1 : 2;
    if (!has_pod_columns(words, ready)) return false;
    uint32_t ip = ready + 4;
    if (ip < words->count && scan_starts(words->items[ip], "ago")) ip += 2; /* "2 (5m ago)" */
    reading->is_understood = true;
    TwinPod pod = parse_pod(words, ready, ip < words->count ? words->items[ip] : slice_of("none"));
    reading->pod = &pod;
    reading_find_problem(reading, words->items[ready + 1], SEVERITY_UNKNOWN, 0);
    reading->pod = NULL;
    if (ip >= words->count) {
        reading_cite(reading, TWIN_UNUSED, reading->at, reading->at,
                     "pods without their addresses, which kubectl prints with -o wide");
        return true;
    }
    account_cite_diagnostic(reading->twin, reading_place(reading, reading->at, reading->at),
                            "the table of pods", NULL);
    if (!slice_is(words->items[ready], "ready")) add_pod(reading->twin, pod);
    return true;
}
