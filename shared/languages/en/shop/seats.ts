/** Text for choosing seats in the online shop. */
export const shopSeatsText = {}
