/** Joins an order's buyer as `people`. After a merge, the buyer is the surviving record. */
export const buyerToday = `
    LEFT JOIN (
      WITH RECURSIVE kept AS (
        SELECT username, name, phone FROM people WHERE merged_into IS NULL
        UNION ALL SELECT people.username, kept.name, kept.phone FROM people JOIN kept ON merged_into = kept.username)
      FROM kept) AS people ON username = customer`
