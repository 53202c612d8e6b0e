import type { ImportEntry } from '#shared/imports/entries'
import { type ImportOutcome, writtenOf } from '#shared/imports/fates'
import type { ImportBatch } from '../shelf'
import type { openLists } from './beside'

/**
 * Records each of an agency's rows in the agency's list. Marking a list as final is a change even if no ticket changes,
 * so one of its rows gets the outcome `final`.
 */
export function listNoter(lists: () => ReturnType<typeof openLists>) {
  /** A list has become final, and no row has been reported as written yet. */
  let isUntold = false
  return async (
    entry: ImportEntry<'tickets'>,
    fate: ImportOutcome,
    turn: ImportBatch,
  ): Promise<ImportOutcome> => {
    if (!entry.agency || typeof entry.performance !== 'string') return fate
    const list = (await lists()).take(entry.performance, entry.agency, {
      row: JSON.stringify(entry),
      isRefused: fate === 'refused',
    })
    await turn.writeFirst(list)
    isUntold ||= list.fate === 'changed'
    const tells = isUntold && ['same', 'paid-here', 'void', 'noted'].includes(fate)
    if (tells || writtenOf([fate]) > 0) isUntold = false
    return tells ? 'final' : fate
  }
}
