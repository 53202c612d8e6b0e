/** The reason of a block that keeps a lost sale's place. Older tills show it as it is. */
export const keptReason = (sale: string): string => `kept for ${sale}, a sale that is missing`

/** The lost sale that a block's reason names, so that a page can say it in its own language. */
export const saleKeptFor = (reason = ''): string | undefined =>
  /^kept for (.+), a sale that is missing$/.exec(reason)?.[1]
