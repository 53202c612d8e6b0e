/* The shop's pages, as paths to append to its address. */

export const shopPaths = {
  programme: '/',
  production: (productionId: string) => `/production/${productionId}`,
  performance: (eventId: string) => `/performance/${eventId}`,
  checkout: '/checkout',
  /** @param token the order's id and signature */
  order: (token: string) => `/order/${token}`,
  findTickets: '/tickets',
  terms: '/terms',
  privacy: '/privacy',
  /** The prefix of `shopContract`. */
  calls: '/calls',
  picture: (hash: string) => `/pictures/${hash}`,
  /** Answers `onlineShop.test`. */
  addressTest: '/address-test',
} as const

/** The request header with the visit's key, a random string that the page keeps in local storage. */
export const visitHeader = 'x-shop-visit'
