/** The page takes fewer characters than this for typing, however fast they come. */
export const shortestScan = 4
