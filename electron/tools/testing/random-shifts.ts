import { newId } from '#shared/base/ids'
import { madeKind } from '#shared/drawers/movement'
import { markOf, safe } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import { drawerKey, keyspace } from '../../data/keyspace'
import type { Random } from '../../services/demo/venue/random'
import { closeShift, manager, openShift } from './shifts'
import type { TestTerminal } from './terminal'

/* Random cash drawer activity to accompany the random sales. Each till uses the tray whose number matches its own. */

const currencies = ['EUR', 'CHF', 'JPY']
const trayOf = ({ id }: TestTerminal) => Number(id.slice(1))

async function shiftIn(drawer: number, { connection }: TestTerminal): Promise<ShiftMark | undefined> {
  const kv = await connection.get(drawerKey(drawer))
  const shift = kv && keyspace.drawer.read(kv).shift
  return shift && markOf(shift)
}

/** Opens a shift if the till has none. Otherwise moves cash, or occasionally closes the shift. */
export async function handleCash(till: TestTerminal, random: Random): Promise<void> {
  const shift = await shiftIn(trayOf(till), till)
  if (!shift) await openShift(till, trayOf(till), random.pick([0, 100_00, 150_00]))
  else if (random.below(4) === 0) await countAndClose(till, random, shift)
  else
    await till.drawers.move(manager, {
      operationId: newId(),
      shift,
      kind: random.pick(madeKind.options),
      amountMinor: 1 + random.below(80_00),
      currency: random.pick(currencies),
      reason: 'Needed',
    })
}

/** Closes these tills' shifts, and then the safe's. */
export async function closeAll(tills: readonly TestTerminal[], random: Random): Promise<void> {
  const office = random.pick(tills)
  for (const drawer of [...tills.map(trayOf), safe]) {
    const shift = await shiftIn(drawer, office)
    if (shift) await countAndClose(office, random, shift)
  }
}

function countAndClose(till: TestTerminal, random: Random, shift: ShiftMark) {
  const cash = Object.fromEntries(currencies.map(currency => [currency, random.below(400_00)]))
  return closeShift(till, shift, cash, { restMinor: random.pick([0, 100_00]) })
}
