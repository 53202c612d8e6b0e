/** Words in the name of a price that costs nothing. */
export const freeWords =
  /\b(comps?|complimentary|free|carers?|companions?|pas?|(personal )?assistants?|helpers?|babes? in arms|freikarten?|ehrenkarten?|begleitung)\b/gi

export const namesFreePrice = (name: string): boolean => name.search(freeWords) >= 0

/** Whether a price's name is that of a ticket which usually costs money. */
export const namesPaidPrice = (name: string): boolean =>
  /adult|full|standard|child|conc|erwachs/i.test(name) && !namesFreePrice(name)
