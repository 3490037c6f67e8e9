/* shard.c -- see shard.h. */
#include "viz/scene/shard.h"

#include "viz/scene/procedure.h"

#include <stdio.h>

void shard_pin(ShardPalette *palette, uint16_t shard)
{
    if (palette->by_position && shard < HOSTS_MAX) bitset_add(palette->affected, shard);
    if (shard == SHARD_NONE || palette->pin_count >= SHARD_PINS_MAX) return;
    for (uint32_t i = 0; i < palette->pin_count; i++) {
        if (palette->pins[i] == shard) return;
    }
    palette->pins[palette->pin_count++] = shard;
}

/* A shard is in trouble when a process that should serve it is dead, frozen, cut off or marked FAIL. */
static void pin_troubled(ShardPalette *palette, const Model *model)
{
    for (uint32_t i = 0; i < model->hosts.count; i++) {
        const HostModel *host = &model->hosts.items[i];
        ProcessStatus status = model->state.hosts.items[i].status;
        bool is_down = status == PROCESS_DEAD || status == PROCESS_IS_FROZEN;
        bool is_cut_off = palette->by_position && model->islands.count > 1 &&
                          host->island < model->islands.count &&
                          !model->islands.items[host->island].has_majority;
        if (host->is_primary && (is_down || is_cut_off || host->worst_flag == FLAG_FAIL)) {
            shard_pin(palette, host->shard);
        }
    }
}

ShardPalette shard_palette(const Model *model, const UiState *ui)
{
    ShardPalette palette = {.theme = theme_get(ui->theme), .count = model->shards.count};
    uint16_t shards[2];
    uint32_t at_work = procedure_shards(model, shards);
    palette.all_have_hues = palette.count <= SHARD_HUES && at_work == 0;
    if (palette.all_have_hues) return palette;
    palette.by_position = palette.count > SHARD_HUES;
    for (uint32_t i = 0; i < at_work; i++) shard_pin(&palette, shards[i]);
    if (model->contest.count > 0) shard_pin(&palette, model_shard_of(model, model->contest.a));
    if (model->election.active)
        shard_pin(&palette, model_shard_of(model, model->election.candidate));
    pin_troubled(&palette, model);
    shard_pin(&palette, model_shard_of(model, ui->selected));
    return palette;
}

bool shard_hue(const ShardPalette *palette, uint16_t shard, Color *fill, Color *ink)
{
    const Theme *theme = palette->theme;
    uint32_t hue = SHARD_HUES;
    if (shard != SHARD_NONE && palette->all_have_hues) hue = shard % SHARD_HUES;
    for (uint32_t i = 0; i < palette->pin_count; i++) {
        if (palette->pins[i] == shard) hue = palette->count <= SHARD_HUES ? shard : i;
    }
    if (palette->by_position && shard < HOSTS_MAX)
        hue = bitset_has(palette->affected, shard) ? HUE_AFFECTED : HUE_PLAIN;
    if (palette->has_side_hues && shard < HOSTS_MAX) hue = palette->side_hues[shard];
    if (hue < SHARD_HUES) {
        *fill = theme->shard[hue];
        *ink = theme->shard_ink[hue];
        return true;
    }
    *fill = theme->neutral[2];
    *ink = theme->name == THEME_LIGHT ? theme->text : theme->white;
    return false;
}
