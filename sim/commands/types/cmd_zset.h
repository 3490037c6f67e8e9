/* cmd_zset.h -- These declarations are shared by the files that implement sorted sets, and by the geo commands, which
 * store their locations in sorted sets. */
#ifndef COMMANDS_CMD_ZSET_H
#define COMMANDS_CMD_ZSET_H

#include "sim/commands/command.h"
#include "sim/store/types/geohash.h"
#include "sim/store/types/zset.h"

Key *zset_find_key(Cmd *cmd, Slice name, bool *wrong);
void zset_reply_score(Cmd *cmd, double score);
/* Parses the score of a member. Returns false after an error reply. */
bool zset_read_score(Cmd *cmd, Slice text, double *score);

/* These commands on ranges are defined in cmd_zrange.c. */
void cmd_zrange(Cmd *cmd);    /* ZRANGE and its older forms, ZRANGESTORE */
void cmd_zremrange(Cmd *cmd); /* ZREMRANGEBYRANK, ZREMRANGEBYSCORE, ZREMRANGEBYLEX */
void cmd_zcount(Cmd *cmd);    /* ZCOUNT, ZLEXCOUNT */
/* These commands that combine sorted sets are defined in cmd_zcombine.c. */
void cmd_zcombine(Cmd *cmd);       /* ZUNION, ZINTER, ZDIFF */
void cmd_zcombine_store(Cmd *cmd); /* ZUNIONSTORE, ZINTERSTORE, ZDIFFSTORE */
void cmd_zintercard(Cmd *cmd);
/* These helpers for the geo commands are defined in cmd_geo.c. geo_read_* return false after an error reply. */
bool geo_read_place(Cmd *cmd, uint32_t arg, Place *place); /* parses longitude and latitude */
bool geo_read_unit(Cmd *cmd, Slice word, double *metres);
bool geo_find_place(const Key *key, Slice member, Place *place); /* the key may be NULL */
void geo_reply_place(Cmd *cmd, Place place);
void geo_reply_distance(Cmd *cmd, double distance);

#endif
