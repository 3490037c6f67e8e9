/* no_spill.c -- This file replaces viz/os/spill_file.c in a page, which has no temporary files. */
#include "viz/os/spill_file.h"

const SpillDevice *spill_file_device(void)
{
    return NULL;
}

const Pager *spill_file_pager(void)
{
    return NULL;
}
