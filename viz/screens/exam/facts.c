/* facts.c -- reads the replies that the student has seen; see facts.h. */
#include "viz/screens/exam/facts.h"

#include <stdio.h>
#include <string.h>

/* Finds the role in the node's latest reply to the student. The simulator's would reveal a failover since then, for
 * free. Log excerpts are skipped: they lack the current role. */
const char *exam_role(const ExamScreen *desk, uint32_t host)
{
    for (uint32_t i = desk->session.looks.count; i-- > 0;) {
        const SessionLook *look = &desk->session.looks.items[i];
        const char *reply = text_chars(&look->reply);
        if (look->host != host || look->look == EXAM_LOG) continue;
        if (strstr(reply, "role:master") || strstr(reply, "myself,master")) return "says: primary";
        if (strstr(reply, "role:slave") || strstr(reply, "myself,slave")) return "says: replica";
        return "gave no reply";
    }
    return exam_screen_last_look(desk, host, EXAM_LOG) ? "(log read)" : "(not inspected)";
}

bool exam_has_flags(const ExamScreen *desk, uint32_t host)
{
    const SessionLook *look = exam_screen_last_look(desk, host, EXAM_NODES);
    return look && strstr(text_chars(&look->reply), "myself");
}

/* A line of CLUSTER NODES begins with the node's name, and its third field holds the flags. */
char exam_flag(const ExamScreen *desk, uint32_t host, uint32_t other)
{
    const char *reply = text_chars(&exam_screen_last_look(desk, host, EXAM_NODES)->reply);
    char start[8], flags[64] = "";
    snprintf(start, sizeof(start), "\nn%u ", other + 1);
    const char *line = strstr(reply, start);
    if (!line || sscanf(line, " %*s %*s %63s", flags) != 1) return ' ';
    if (strstr(flags, "myself")) return ' ';
    if (strstr(flags, "fail?")) return '?';
    return strstr(flags, ",fail") ? '!' : '.'; /* the comma excludes "nofailover" */
}

/* Searches the line for words such as "fail". A counter that is zero, such as "cluster_slots_fail:0", is ignored. */
bool exam_line_is_bad(const char *line)
{
    static const char *const signs[] = {"fail",    ":err",        "no reply",  "does not answer",
                                        "refused", "status:down", "errorstat", "is off"};
    size_t size = strlen(line);
    if (size > 2 && strcmp(line + size - 2, ":0") == 0) return false;
    for (size_t i = 0; i < ARRAY_LENGTH(signs); i++) {
        if (strstr(line, signs[i])) return true;
    }
    return false;
}
