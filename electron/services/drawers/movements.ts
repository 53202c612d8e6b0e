import { Refusal } from '#shared/contract/refusals'
import type { Service } from '#shared/contract/service'
import {
  isAboveCashOutLimit,
  isReversible,
  type Movement,
  type MovementWitness,
  movement as movementShape,
  movementWays,
  roleToReverse,
} from '#shared/drawers/movement'
import { reportOf } from '#shared/drawers/report'
import { type Drawer, safe, tillOf } from '#shared/drawers/shift'
import { coded } from '#shared/languages/coded'
import { mayCall } from '#shared/users/roles'
import type { Connection } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { aloneKey, closingKey, drawerKey, formatVersions, keyspace } from '../../data/keyspace'
import { auditPart } from '../../data/keyspace/audit-chain'
import { drawerRulesOf } from '../../data/replica'
import type { Actor } from '../../terminal/audit-log'
import { found } from '../../terminal/edit-record'
import { reaches } from '../../terminal/format-version'
import { carryOut } from './carry-out'
import type { DrawerOperator, DrawerOptions } from './options'
import { readDays, readRecords } from './records'

export interface Witnesses {
  /** @throws Refusal unless the PIN belongs to the supervisor `username` */
  check(asking: Actor, username: string, pin: string): Promise<unknown>
}

/**
 * Requires another supervisor's confirmation if the venue's rules call for a witness or one is named.
 * @throws Refusal if it is not given
 */
export async function requireWitness(
  { replica, witnesses }: Pick<DrawerOptions, 'replica'> & { witnesses: Witnesses },
  by: Actor,
  amountMinor: number,
  witness: MovementWitness | undefined,
): Promise<void> {
  const { witnessFromMinor } = drawerRulesOf(replica.state)
  const needsWitness = witnessFromMinor !== null && amountMinor >= witnessFromMinor
  if (witness ? witness.username === by.username : needsWitness) throw new Refusal('WITNESS_NEEDED', {})
  if (witness) await witnesses.check(by, witness.username, witness.pin)
}

/** A movement's details for the audit trail. */
export function movementDetail({ number, day, kind, amountMinor, currency, from, to, witness }: Movement) {
  return { number, day, kind, amountMinor, currency, from: from?.number, to: to?.number, witness }
}

/** Records cash that moves without a sale. One transaction updates both drawers, so no money is ever unaccounted for. */
export function createMovements(
  options: DrawerOptions & { witnesses: Witnesses },
): Service<'drawers', 'move' | 'reverse', DrawerOperator> {
  const { connection, replica, terminalId, tell } = options
  return {
    async move(by, { operationId, shift: mark, witness, unlessShort, isAlone, ...moved }) {
      const { kind, amountMinor, corrects } = moved
      const way = movementWays[kind]
      await requireWitness(options, by, amountMinor, witness)
      const rules = drawerRulesOf(replica.state)
      const lacksApproval =
        !witness &&
        !mayCall('manager', by.role) &&
        isAboveCashOutLimit(moved, rules) &&
        reaches(replica.state, formatVersions.changes)
      if (lacksApproval && !(isAlone && rules.goesOnAlone)) throw new Refusal('APPROVAL_NEEDED', {})
      // Skip this check on a retry, because the first attempt has already removed the cash.
      if (unlessShort && way.from !== 'outside' && !(await connection.get(keyspace.step.key(operationId))))
        await requireHeld(connection, way.from === 'drawer' ? (mark?.drawer ?? safe) : safe, moved)
      if (corrects) found(await connection.get(closingKey(corrects)), 'shift', String(corrects.number))

      const done = await carryOut(options, by, operationId, cash => {
        const isForTray = mark && mark.drawer !== safe && [way.from, way.to].some(end => end === 'drawer')
        const shift = isForTray ? cash.shift(mark) : cash.safeShift()
        const isHere = tillOf(shift) === terminalId
        if (!mayCall(isHere ? way.needs : 'manager', by.role))
          throw new Refusal('FORBIDDEN', { needs: 'manager' })
        const [from, to] = [way.from, way.to].map(end =>
          end === 'outside' ? undefined : end === 'safe' ? cash.safeShift() : shift,
        )
        if (from === to) throw new Refusal('NOT_FOUND', { what: 'tray', id: String(safe) })
        const { drawer } = shift
        const movement = cash.move(
          { ...moved, drawer, witness: witness?.username },
          { from, to, day: isForTray ? shift.day : cash.now.today },
        )
        return {
          action: 'cash-moved',
          drawer,
          detail: movementDetail(movement),
          also: lacksApproval ? [awaitingApproval(operationId, movement)] : [],
          result: { is: 'moved' as const, movement, isHere },
        }
      })
      tell(done)
      const { day, number } = done?.movement ?? (await movedBefore(connection, operationId))
      return { day, number }
    },

    async reverse(by, { operationId, day, number }) {
      const done = await carryOut(options, by, operationId, async (cash, revision) => {
        const kvs = await readDays(connection, keyspace.movement, [day, day], revision)
        const sameDay = kvs.map(keyspace.movement.read)
        const wrong = found(
          sameDay.find(movement => movement.number === number),
          'movement',
          String(number),
        )
        if (!isReversible(wrong, sameDay))
          throw new Refusal('EDITED_MEANWHILE', { what: coded.thing.drawers() })
        const { kind, drawer, currency, amountMinor, reason, corrects } = wrong
        const [to, from] = [wrong.from, wrong.to].map(
          end => end && (end.drawer === safe ? cash.safeShift() : cash.shift(end)),
        )
        const isHere = [from, to].some(shift => tillOf(shift) === terminalId)
        if (!mayCall(isHere ? roleToReverse(wrong) : 'manager', by.role))
          throw new Refusal('FORBIDDEN', { needs: 'manager' })
        const movement = cash.move(
          { kind, drawer, currency, amountMinor, reason, corrects, reverses: number },
          { from, to, day },
        )
        return {
          action: 'cash-moved',
          drawer,
          detail: movementDetail(movement),
          result: { is: 'moved' as const, movement, isHere },
        }
      })
      tell(done)
    },
  }
}

function awaitingApproval(operationId: string, { day, at, by, amountMinor, currency, reason }: Movement) {
  const done = { operationId, day, at, by, amountMinor, currency, reason }
  return put(aloneKey(done), keyspace.alone.encode(done))
}

/** @throws Refusal `HOLDS_LESS` */
export async function requireHeld(
  connection: Connection,
  drawer: number,
  { amountMinor, currency }: Pick<Movement, 'amountMinor' | 'currency'>,
): Promise<void> {
  const kv = await connection.get(drawerKey(drawer))
  const { shift, rest }: Partial<Drawer> = kv ? keyspace.drawer.read(kv) : {}
  const sections = shift && reportOf(shift, await readRecords(connection, shift)).sections
  const heldMinor = sections
    ? sections.find(section => section.currency === currency)?.expectedMinor
    : rest?.[currency]
  if (amountMinor > (heldMinor ?? 0)) throw new Refusal('HOLDS_LESS', { isSafe: drawer === safe })
}

/** The movement recorded by an earlier attempt, read from its audit record. */
async function movedBefore(connection: Connection, operationId: string) {
  const { step, audit } = keyspace
  const read = async (key: string) => found(await connection.get(key), 'movement', operationId)
  const { terminalId, n } = step.read(await read(step.key(operationId)))
  const { detail } = audit.read(await read(audit.key(terminalId, auditPart(n))))
  return movementShape.pick({ day: true, number: true }).parse(detail)
}
