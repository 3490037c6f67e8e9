/* pills.c -- draws the arrows and labels (*pills*) of a request and its reply, and shortens their texts to fit. */
#include "viz/figures/migration/parts.h"

#include "viz/scene/exchange_labels.h"
#include "viz/scene/request.h"

#include <math.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define PREFIX "CLUSTER " /* the first word to drop from a long command */

static void draw_pill(Diagram *diagram, PillLook look, const ExchangePlace *place, Point at,
                      bool follows)
{
    look.align = !place->is_beside           ? ALIGN_CENTER
                 : look.kind == PILL_REQUEST ? ALIGN_RIGHT
                                             : ALIGN_LEFT;
    float width = place->pill_width;
    if (look.kind != PILL_REQUEST && place->reply_width > 0) width = place->reply_width;
    if (place->is_beside || diagram_pill_width(diagram, look) > width) look.size = TEXT_SIZE_SMALL;
    look.width = width;
    diagram_pill(diagram, look, at)->follows = follows;
}

void migration_draw_exchange(Diagram *diagram, const Exchange *exchange, const ExchangePlace *place,
                             uint32_t number)
{
    /* Arrow ids come from record numbers: even for requests, odd for replies, as one record can be both. */
    uint64_t request = 2 * exchange->sent, reply = 2 * exchange->ended + 1;
    bool follows = number > 1;
    diagram_arrow(diagram, request, place->request, 3, (ArrowStyle){0})->follows = follows;
    draw_pill(diagram, (PillLook){request, PILL_REQUEST, exchange->request, .number = number},
              place, place->request_pill, follows);
    if (!exchange->has_reply) return;
    PillKind kind = exchange->is_ask                ? PILL_ASK
                    : exchange->end == CLIENT_ERROR ? PILL_ERROR
                                                    : PILL_REPLY;
    diagram_arrow(
        diagram, reply, place->reply, 3,
        (ArrowStyle){.is_dashed = exchange->is_ask,
                     .color = kind == PILL_ERROR ? diagram->colors.danger_text : COLOR_NONE});
    Exchange shown = *exchange;
    if (number) exchange_delimit_reply(&shown);
    /* The reply to MIGRATE is not numbered, because the RESTORE that MIGRATE causes is drawn with the next number. */
    if (request_is_word(request_word(exchange->command, 0), "migrate")) number = 0;
    draw_pill(diagram, (PillLook){reply, kind, shown.reply, .number = number ? number + 1 : 0},
              place, place->reply_pill, false);
}

/* --- shortening --- */

static float width_of(const MigrationScene *scene, const char *text, uint32_t number)
{
    PillLook look = {.text = text, .size = TEXT_SIZE_SMALL, .number = number};
    return diagram_pill_width(scene->diagram, look);
}

/* Shortens a text that is too wide: first by the slot number, which the figure shows anyway, then by its last words. */
static void shorten(const MigrationScene *scene, char *text, uint32_t number, float width)
{
    char slot[16], *at;
    size_t size = (size_t)snprintf(slot, sizeof(slot), " %u ", scene->migration.slot) - 1;
    if (width_of(scene, text, number) > width && (at = strstr(text, slot)) != NULL)
        memmove(at, at + size, strlen(at + size) + 1);
    while (width_of(scene, text, number) > width && (at = strrchr(text, ' ')) != NULL) {
        *at = '\0';
        char *last = strrchr(text, ' '); /* remove "4 keys" whole, so that no bare "4" remains */
        if (last && strncmp(at + 1, "key", 3) == 0) *last = '\0';
    }
}

/* Rewrites an MGET as "MGET 4 keys". Cut after its first key, it would look like a request for one key. */
static void count_keys(Exchange *exchange)
{
    uint32_t count = 0;
    if (!request_is_word(request_word(exchange->command, 0), "mget")) return;
    while (request_word(exchange->command, count + 1).size > 0) count++;
    if (count > 1)
        snprintf(exchange->request, sizeof(exchange->request), "%sMGET %u keys",
                 exchange->is_asking ? "ASKING, " : "", count);
}

float migration_fit_request(const MigrationScene *scene, Exchange *exchange, uint32_t number,
                            float width)
{
    if (width_of(scene, exchange->request, number) > width) count_keys(exchange);
    char *text = exchange->request;
    if (width_of(scene, text, number) > width && strncasecmp(text, PREFIX, strlen(PREFIX)) == 0)
        memmove(text, text + strlen(PREFIX), strlen(text + strlen(PREFIX)) + 1);
    shorten(scene, exchange->request, number, width);
    return fminf(width_of(scene, exchange->request, number), width);
}

float migration_fit_reply(const MigrationScene *scene, Exchange *exchange, uint32_t number,
                          float width)
{
    if (!exchange->has_reply) return 0;
    if (exchange->end != CLIENT_OK) shorten(scene, exchange->reply, number, width);
    Exchange shown = *exchange;
    if (number) exchange_delimit_reply(&shown);
    return fminf(width_of(scene, shown.reply, number), width);
}
