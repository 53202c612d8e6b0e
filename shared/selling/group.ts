/** The most places in one basket: this many claims and their order still fit into one transaction. */
export const largestGroup = 2_000
