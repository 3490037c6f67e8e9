/* keyslot.h -- These functions map a key to its hash slot with CRC16 (protocol.md §1.1, §1.2). They do not depend on
 * nodes, so servers, clients and the view can all use them. */
#ifndef BASE_KEYSLOT_H
#define BASE_KEYSLOT_H

#include <stdint.h>

/* The part of a key that is hashed. */
typedef struct KeyPart {
    uint32_t start, size;
} KeyPart;

/* CRC16/XMODEM: polynomial 0x1021, start 0, nothing reflected. */
uint16_t keyslot_crc16(const void *bytes, uint32_t size);
/* Returns the hash tag, which lies between the first '{' and the next '}'. If the tag is missing or empty, it returns
 * the whole key. */
KeyPart keyslot_part(const char *key, uint32_t size);
uint16_t keyslot_of(const char *key, uint32_t size); /* 0..16383; keys are binary safe */
/* The slot of all keys that a glob pattern can match, or -1 if they may be in several. Redis: patternHashSlot(). */
int32_t keyslot_of_pattern(const char *pattern, uint32_t size);

typedef struct SlotTag {
    char chars[4];
} SlotTag;

/* Returns the shortest alphanumeric string that hashes to this slot. Valkey puts it in the cursors of CLUSTERSCAN. */
SlotTag keyslot_tag(uint16_t slot);

#endif
