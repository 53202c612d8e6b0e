import { keyspace } from '../../../data/keyspace'
import { type NamedNote, noteOf } from './notes'

const { branding } = keyspace.config

export const pictureNotes: NamedNote[] = [
  // All settings share one name, so this sees each of them.
  noteOf(branding, ({ key, value }, { facts }) => {
    if (key !== branding.key()) return
    const sizes = Object.values(value.pictures ?? {}).flatMap(({ large, small }) => [large, small])
    for (const hash of [value.logo ?? [], sizes].flat()) facts.pictures.used.add(keyspace.picture.key(hash))
  }),

  noteOf(keyspace.picture, ({ key }, { facts }) => {
    facts.pictures.found.add(key)
  }),
]
