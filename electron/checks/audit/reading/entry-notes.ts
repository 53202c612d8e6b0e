import { keyspace } from '../../../data/keyspace'
import { violationsOf } from '../rule'
import { entryRules } from '../rules/entries'
import { type NamedNote, noteOf } from './notes'

export const entryNotes: NamedNote[] = [noteOf(keyspace.entry, read => violationsOf(entryRules, read))]
