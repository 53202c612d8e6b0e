/** Input shorter than this is treated as typing, however fast it arrives. */
export const shortestScan = 4
