/** Recorded in place of a cashier's name in the online shop's orders and audit records. */
export const shopSeller = 'online-shop'
