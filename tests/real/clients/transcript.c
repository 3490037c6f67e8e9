/* transcript.c -- are two transcripts alike (policies.h)? */
#include "tests/real/clients/policies.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Takes "  +250 ms " away from the front of a line: the wait. */
static uint32_t take_wait(const char **line)
{
    unsigned wait = 0;
    int size = 0;
    if (sscanf(*line, " +%u ms %n", &wait, &size) == 1 && size > 0) *line += size;
    else *line += strspn(*line, " ");
    return wait;
}

/* A real process is late now and then: its timers, and the time that it takes itself. */
static bool waits_alike(uint32_t real, uint32_t ours)
{
    return real + 3 + ours / 100 >= ours && real <= ours + ours / 8 + 30;
}

bool transcript_equal(const char *real, const char *ours)
{
    while (*real != '\0' && *ours != '\0') {
        if (!waits_alike(take_wait(&real), take_wait(&ours))) return false;
        size_t size = strcspn(real, "\n");
        if (size != strcspn(ours, "\n") || memcmp(real, ours, size) != 0) return false;
        real += size + (real[size] == '\n');
        ours += size + (ours[size] == '\n');
    }
    return *real == *ours;
}
