/** Recorded in place of a cashier's name in orders and audit records. */
export const windowSeller = 'self-service'
