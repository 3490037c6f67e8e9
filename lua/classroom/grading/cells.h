/* cells.h -- takes an answer out of the notation that Canvas or Moodle has put around it.
 *
 * An answer to several cards becomes a line for each card, with "-" for a blank. */
#ifndef GRADING_CELLS_H
#define GRADING_CELLS_H

#include "lua/classroom/grading/questions.h"

/* The card, from 1 on, that has this text or number; 0 if there is none, or several. */
uint32_t cells_find_card(const Question *question, const char *label);
void cells_append_card(Text *answer, const char *choice);
bool cells_has_card(const Text *answer); /* that is not blank */

/* "<p>a &lt; b</p>" becomes "a < b". A cell that is not an HTML element stays. */
void cells_strip_html(Text *cell);
/* Reads a matching question: "card=>choice,..." of Canvas, or "card -> choice; ..." of Moodle. False if it is none. */
bool cells_read_pairs(Text *cell, const Question *question);
/* Canvas joins blanks with commas, and writes "\," for a comma within one. Returns their number. If there are at most
 * `card_count`, *cards gets them, padded with blanks. */
uint32_t cells_read_list(const char *cell, uint32_t card_count, Text *cards);
void cells_unescape_commas(Text *cell);

#endif
