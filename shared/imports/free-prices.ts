/** Words in a price name that mean the ticket is free. */
export const freeWords =
  /\b(comps?|complimentary|free|carers?|companions?|pas?|(personal )?assistants?|helpers?|babes? in arms|freikarten?|ehrenkarten?|begleitung)\b/gi

export const namesFreePrice = (name: string): boolean => name.search(freeWords) >= 0

/** Whether a price name suggests a paid ticket. */
export const namesPaidPrice = (name: string): boolean =>
  /adult|full|standard|child|conc|erwachs/i.test(name) && !namesFreePrice(name)
