/* prompt.c -- see prompt.h. */
#include "viz/cli/prompt.h"

#include "viz/os/interrupt.h"

#include <ctype.h>
#include <stdio.h>
#include <unistd.h>

bool prompt_is_possible(void)
{
    return isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
}

/* Reads one line, and returns the number of its characters other than spaces; *last is the last of them.
 * Returns 0 at the end of the input. */
static uint32_t read_line(int *last)
{
    uint32_t count = 0;
    for (int next = getchar(); next != '\n'; next = getchar()) {
        if (next == EOF) {
            putchar('\n');
            return 0;
        }
        if (isspace(next)) continue;
        *last = next;
        count++;
    }
    return count;
}

uint32_t prompt_choice(uint32_t count)
{
    while (!feof(stdin) && !ferror(stdin) && !interrupt_signal) {
        int last = 0;
        printf("Your prediction (1-%u, or Return to skip): ", count);
        fflush(stdout);
        uint32_t size = read_line(&last);
        if (size == 0) return 0;
        if (size == 1 && last > '0' && (uint32_t)(last - '0') <= count)
            return (uint32_t)(last - '0');
        puts("That is not the number of a choice.");
    }
    return 0;
}
