import { keyspace } from '../../../keyspace'
import type { Actor, Book } from '../../../terminal/book'

/** Notes in the audit trail who takes all customers' data out of the house. It comes before the data is read. */
export const recordExport = (book: Book, { username: actor }: Actor) =>
  book.administer({
    compare: [],
    success: [],
    entry: { actor, subject: keyspace.user.prefix(), action: 'customer-exported', detail: {} },
  })
