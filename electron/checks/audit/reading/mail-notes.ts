import { keyspace, outboxKey } from '../../../data/keyspace'
import { type NamedNote, noteOf } from './notes'

export const mailNotes: NamedNote[] = [
  noteOf(keyspace.mail, ({ key, value }, { facts }) => {
    const entry = outboxKey(value)
    if (entry) facts.outbox.needed.set(entry, key)
  }),

  noteOf(keyspace.outbox, ({ key }, { facts }) => {
    facts.outbox.found.add(key)
  }),
]
