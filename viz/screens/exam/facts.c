/* facts.c -- derives what the exam displays from the replies that the student has seen; see facts.h. */
#include "viz/screens/exam/facts.h"

#include "lua/classroom/exam/causes.h"

#include <stdio.h>
#include <string.h>

#define MINUTE ((SimSpan)60 * SIM_SEC)

const char *exam_look_title(ExamLook look)
{
    static const char *const titles[EXAM_LOOKS] = {"INFO", "NODES", "LOG"};
    return titles[look];
}

const char *exam_example(const Exam *exam, uint32_t index)
{
    const char *const examples[] = {"c.n1:restart()",
                                    "c.n2:firewall { bus = \"open\" }",
                                    "wait \"10s\"",
                                    "c.n2:failover { force = true }",
                                    "redis-cli -h n3 CONFIG SET ...",
                                    exam_rules(exam) == EXAM_RULES_2
                                        ? ":thaw() :plug_in() c:fix()"
                                        : ":thaw() :free_disk() :set_clock() :plug_in() c:fix()"};
    return index < ARRAY_LENGTH(examples) ? examples[index] : NULL;
}

uint32_t exam_cause_count(const Exam *exam)
{
    return exam_rules(exam) == EXAM_RULES_1 ? EXAM_OFFERED : EXAM_CAUSES;
}

uint32_t exam_hosts_per_cause(const Exam *exam)
{
    return exam_rules(exam) == EXAM_RULES_1 ? 1 : EXAM_HOSTS;
}

void exam_rules_text(const Exam *exam, Text *out)
{
    if (exam_rules(exam) == EXAM_RULES_1)
        text_append(out, "This exam has the rules of version 1.0.");
    else
        text_append(out,
                    "To pass, name the right cause and node before any repair. Each action on a "
                    "healthy node costs %d more points. " EXAM_LOST_MACHINES,
                    EXAM_PRICE_NEEDLESS);
}

/* --- time --- */

uint32_t exam_minutes_left(const ExamScreen *desk)
{
    const Exam *exam = desk->session.exam;
    if (exam_is_over(exam) || exam_now(exam) >= EXAM_MORNING) return 0;
    return (uint32_t)((EXAM_MORNING - exam_now(exam)) / MINUTE);
}

SimTime exam_errors_end(const ExamScreen *desk)
{
    const Exam *exam = desk->session.exam;
    const ExamOutcome *outcome = exam_outcome(exam);
    SimTime end = exam_now(exam);
    if (exam_is_over(exam) && !outcome->is_served) end = EXAM_MORNING;
    if (exam_is_over(exam) && outcome->is_served && desk->session.repairs.count > 0)
        end = desk->session.repairs.items[desk->session.repairs.count - 1].time + outcome->after;
    return end;
}

uint32_t exam_minutes_since(const ExamScreen *desk, const SessionLook *look)
{
    return (uint32_t)((exam_now(desk->session.exam) - look->time) / MINUTE);
}

bool exam_is_stale(const ExamScreen *desk, const SessionLook *look)
{
    return exam_now(desk->session.exam) - look->time > MINUTE;
}

/* --- replies --- */

const char *exam_role_text(ExamRole role)
{
    static const char *const texts[] = {[EXAM_ROLE_UNSEEN] = "not inspected",
                                        [EXAM_ROLE_LOG_ONLY] = "log read",
                                        [EXAM_ROLE_NO_REPLY] = "no reply",
                                        [EXAM_ROLE_PRIMARY] = "says: primary",
                                        [EXAM_ROLE_REPLICA] = "says: replica"};
    return texts[role];
}

/* Finds the role in the node's latest reply to the student. Log excerpts are skipped: they lack the current role. */
ExamRole exam_role(const ExamScreen *desk, uint32_t host)
{
    for (uint32_t i = desk->session.looks.count; i-- > 0;) {
        const SessionLook *look = &desk->session.looks.items[i];
        const char *reply = text_chars(&look->reply);
        if (look->host != host || look->look == EXAM_LOG) continue;
        if (strstr(reply, "role:master") || strstr(reply, "myself,master"))
            return EXAM_ROLE_PRIMARY;
        if (strstr(reply, "role:slave") || strstr(reply, "myself,slave")) return EXAM_ROLE_REPLICA;
        return EXAM_ROLE_NO_REPLY;
    }
    return exam_screen_last_look(desk, host, EXAM_LOG) ? EXAM_ROLE_LOG_ONLY : EXAM_ROLE_UNSEEN;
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
