import type { Closing } from '#shared/drawers/report'
import { coded } from '#shared/languages/coded'
import { keyspace, seriesKey } from '../../../data/keyspace'
import { type DrawerFacts, markText } from '../reading/drawer-facts'
import type { Facts } from '../reading/facts'
import type { DecodedRecord } from '../reading/read'
import { restOf } from '../reading/sums'
import type { AuditRule } from '../rule'
import { gapsIn } from './numbers'
import { recordHash } from './record-hash'

function withoutGaps(
  what: 'shift' | 'movement' | 'Z',
  last: 'lastShift' | 'lastMovement' | 'lastZ',
  givenIn: (facts: DrawerFacts) => { key: string; number: number }[],
): AuditRule<Facts> {
  return {
    name: what === 'Z' ? 'z-numbers' : `${what}-numbers`,
    findings({ drawers }) {
      const given = [
        ...givenIn(drawers).map(({ key, number: n }) => ({ key, from: n, n })),
        ...drawers.skipped.filter(({ of }) => of === last).map(({ from, to }) => ({ from, n: to })),
      ].sort((a, b) => a.from - b.from)
      return gapsIn(given, drawers.last[last], seriesKey, what)
    },
  }
}

export const drawerNumberRules = [
  withoutGaps('shift', 'lastShift', ({ shifts }) => shifts),
  withoutGaps('movement', 'lastMovement', ({ movements }) => movements),
  withoutGaps('Z', 'lastZ', ({ zReports }) => zReports.map(({ key, z }) => ({ key, number: z }))),
]

const zHash: AuditRule<DecodedRecord<Closing>> = {
  name: 'z-hash',
  *findings({ key, text, value }) {
    if (recordHash(text, ['since', 'note', 'labels', 'approved']) !== value.hash)
      yield { keys: [key], detail: coded.finding.hashWrong() }
  },
}

/** The rules checked for each Z report as it is read. */
export const closingRules = [zHash]

const zChain: AuditRule<Facts> = {
  name: 'z-chain',
  *findings({ drawers: { zReports, last, closedHashes, skipped } }) {
    const hashes = new Map([[0, ['']], ...zReports.map(({ z, hash }): [number, string[]] => [z, [hash]])])
    const gaps = skipped.filter(({ of }) => of === 'lastZ').sort((a, b) => a.from - b.from)
    // After a restore, the chain continues from the last report in the backup, or from a report that was recovered since.
    for (const { from, to } of gaps) {
      const before = hashes.get(from - 1)
      if (before) hashes.set(to, [...before, ...(hashes.get(to) ?? [])])
      else hashes.delete(to)
    }
    // A missing Z report leaves a gap in the numbers, which another rule detects.
    const seals = (hash: string, z: number) => hashes.get(z)?.includes(hash) ?? true
    for (const { key, z, hash, previousHash } of zReports) {
      // A recovered report may follow one that was lost for good. Its audit record still seals it.
      const isRecovered = gaps.some(({ from, to }) => from <= z && z <= to)
      if (!isRecovered && !seals(previousHash, z - 1))
        yield { keys: [key], detail: coded.finding.zUnsealed() }
      if (!closedHashes.has(hash)) yield { keys: [key], detail: coded.finding.hashUnrecorded() }
    }
    if (!seals(last.zHash, last.lastZ))
      yield { keys: [seriesKey], detail: coded.finding.otherHashThanZ(last.lastZ) }
  },
}

const movementRecord: AuditRule<Facts> = {
  name: 'movement-record',
  *findings({ drawers: { movements, movementRecords } }) {
    const unmatched = new Map(
      movements.flatMap(movement =>
        movement.text ? [[`${movement.number} ${movement.text}`, movement.key]] : [],
      ),
    )
    for (const { key, number, text } of movementRecords)
      if (!unmatched.delete(`${number} ${text}`))
        yield { keys: [key], detail: coded.finding.noMovement(String(number), text) }
    for (const key of unmatched.values()) yield { keys: [key], detail: coded.finding.unrecorded() }
  },
}

export const drawerTrailRules = [zChain, movementRecord]

const trayInTill: AuditRule<Facts> = {
  name: 'tray-in-till',
  *findings({ drawers: { shifts, trays } }) {
    const unmatched = new Map(trays)
    for (const shift of shifts)
      for (const { terminalId } of shift.stints.filter(({ to }) => to === undefined))
        if (shift.isOpen && unmatched.get(terminalId) === markText(shift)) unmatched.delete(terminalId)
        else
          yield {
            keys: [shift.key, keyspace.ledger.key(terminalId)],
            detail: coded.finding[shift.isOpen ? 'shiftNotInLedger' : 'shiftNotOpen'](
              markText(shift),
              terminalId,
            ),
          }
    for (const [terminalId, mark] of unmatched)
      yield { keys: [keyspace.ledger.key(terminalId)], detail: coded.finding.namesClosedShift(mark) }
  },
}

const zFigures: AuditRule<Facts> = {
  name: 'z-figures',
  *findings({ drawers: { zReports, shiftSums } }) {
    for (const { key, shift } of zReports) {
      const rest = restOf(shiftSums.get(shift))
      if (rest) yield { keys: [key], detail: coded.finding.reportLeaves(rest) }
    }
  },
}

export const drawerMoneyRules = [trayInTill, zFigures]
