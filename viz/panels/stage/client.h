/* client.h -- the boxes and labels of real clients, which program.c places. */
#ifndef PANELS_STAGE_CLIENT_H
#define PANELS_STAGE_CLIENT_H

#include "viz/panels/stage/stage.h"

/* What a client got lately. */
typedef struct ClientLuck {
    uint32_t ok, redirects, errors;
} ClientLuck;

#define CLIENT_PACES 3u
typedef struct ClientPaces { /* how much it asks, in words: the longest first, "" behind the last */
    char words[CLIENT_PACES][32];
} ClientPaces;

/* A word on the line, where there is room: an error, or a redirection. */
void client_draw_trouble(const Stage *stage, const StagePath *path, bool is_redirect,
                         const char *words, StageWords *covered);
/* "last answer 8.7 s ago"; `low_words` on a low stage, beside the box. */
void client_draw_silence(const Stage *stage, HostId client, const StagePath *path,
                         const char *words, const char *low_words, StageWords *covered);
/* Its box with a lamp, and the longest pace for which there is room. */
void client_draw_box(const Stage *stage, HostId client, ClientLuck luck, const ClientPaces *paces);

#endif
