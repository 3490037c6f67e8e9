/* standstill.h -- This module models what waits in the kernel's socket buffers while a process does not read, because
 * it is frozen, loading or busy (protocol.md §17.4). The order in which that input is read decides which writes are
 * lost.
 *
 * The kernel establishes connections without the process. When the event loop resumes, its first round reads the
 * existing connections and accepts the new ones. Then its timers run, and only then are the new connections read. So a
 * primary that was stopped answers late writes before it hears that it was replaced. */
#ifndef WORLD_STANDSTILL_H
#define WORLD_STANDSTILL_H

#include "sim/world/world.h"

/* Notes a new connection if the accepting process is frozen or loading, so that its input is read later. */
void standstill_note(Sim *sim, const NetHappening *connected);
/* Resumes the host's event loop: input on connections that it has not accepted yet moves to the end of the inbox. */
void standstill_end(Sim *sim, Host *host);
/* Call when a cron tick is due while inputs wait. The tick will run after those inputs, however many more arrive. */
void standstill_end_round(Host *host);
/* Call before each input while a cron tick waits behind earlier inputs. Returns true once, when the tick is next. */
bool standstill_is_tick_next(Host *host);
/* Drops the bytes from `sender` that `host` has not read and that do not fit into the socket buffers, since they never
 * left the sender. Call this when the sender has died, or has closed the connection whose other end is `only`. */
void standstill_drop_unsent(Sim *sim, HostId host, HostId sender, LinkId only);

#endif
