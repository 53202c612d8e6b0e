/** The reason stored on a block that protects a lost sale's place. Older tills display it verbatim. */
export const keptReason = (sale: string): string => `kept for ${sale}, a sale that is missing`

/** Extracts the lost sale from a block's reason, so that a page can show the reason in its own language. */
export const saleKeptFor = (reason = ''): string | undefined =>
  /^kept for (.+), a sale that is missing$/.exec(reason)?.[1]
