/* fault_name.h -- This module names a fault for the verdict of a run, and for the changes that omit it. */
#ifndef ANALYSIS_EPISODES_FAULT_NAME_H
#define ANALYSIS_EPISODES_FAULT_NAME_H

#include "sim/analysis/diagnosis/recorded/clause.h"
#include "sim/trace/fault.h"

/* Returns the hosts after which a fault is named: of a partition, the smaller side. */
HostBits fault_name_hosts(const Fault *fault, const TraceState *state);
/* Appends a phrase with markup, such as "crash of *n1*". `who` are the hosts of the fault, and of any others that the
 * phrase stands for. `roles` has a HostRole for each host at the time of the fault. */
void fault_name(const Fault *fault, const HostBits *who, const TraceState *state,
                const uint8_t *roles, Text *out);

#endif
