/** The maximum number of places in a basket. This many claims still fit into one transaction, along with their order. */
export const largestGroup = 2_000
