/* client.h -- These functions draw the box and the labels of a real client on the stage. program.c decides where they
 * go. */
#ifndef PANELS_STAGE_CLIENT_H
#define PANELS_STAGE_CLIENT_H

#include "viz/panels/stage/stage.h"

/* How many of a client's recent requests succeeded, were redirected, and failed. */
typedef struct ClientLuck {
    uint32_t ok, redirects, errors;
} ClientLuck;

#define CLIENT_PACES 3u
/* A client's request rate as texts of decreasing length; unused entries are "". */
typedef struct ClientPaces {
    char words[CLIENT_PACES][32];
} ClientPaces;

/* Draws an error or a redirect as a label on the line from a client to a node, if there is room. */
void client_draw_trouble(const Stage *stage, const StagePath *path, bool is_redirect,
                         const char *words, StageWords *covered);
/* Labels a client's line with a text such as "last answer 8.7 s ago". A panel of little height uses `low_words`. */
void client_draw_silence(const Stage *stage, HostId client, const StagePath *path,
                         const char *words, const char *low_words, StageWords *covered);
/* Draws a client's box, with a status lamp and the longest text for its request rate (`paces`) that fits. */
void client_draw_box(const Stage *stage, HostId client, ClientLuck luck, const ClientPaces *paces);

#endif
