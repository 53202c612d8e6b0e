import { found } from '../../terminal/edit-record'
import type { Knowledge } from './judge'
import { type DoorScan, keyOf } from './own-scans'

/**
 * Records that the people in a scan did not go through after all. Entries are append-only, so this adds a correcting
 * passage for each person, which is uploaded like any other.
 * @returns false, without recording anything, if one of them has since passed in the opposite direction
 * @throws Refusal `NOT_FOUND` unless this door recorded the scan
 */
export async function takeBack(
  { list, own }: Knowledge,
  scanId: string,
  by: string | undefined,
): Promise<boolean> {
  const mistaken = [...own.that('handed-in'), ...own.that('waiting')].filter(
    ({ passage }) => !passage.takesBack && passage.scanId.startsWith(`${scanId}.`),
  )
  found(mistaken[0], 'record', scanId)
  const isOvertaken = ({ passage, ...entry }: DoorScan) =>
    own
      .passagesOf(keyOf(entry))
      .some(({ way, at }) => way !== passage.way && Date.parse(at) > Date.parse(passage.at))
  if (mistaken.some(isOvertaken)) return false
  const corrections = mistaken.map(
    ({ passage, ...entry }): DoorScan => ({
      ...entry,
      passage: {
        ...passage,
        scanId: `${passage.scanId}.back`,
        takesBack: passage.scanId,
        at: new Date(Math.max(list.now(), Date.parse(passage.at) + 1)).toISOString(),
        by,
      },
    }),
  )
  // Only this first call waits for the disk.
  await own.note(corrections, 'deciding')
  await own.note(corrections, 'waiting')
  return true
}
