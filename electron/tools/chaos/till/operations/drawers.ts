import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import { madeKind } from '#shared/drawers/movement'
import { markOf, type Shift, safe } from '#shared/drawers/shift'
import { sharedNow } from '../../../bench/clock'
import { type ChaosWindow, manager } from '../window'
import type { ChaosOperation } from './operation'

/** All tills choose from the same set of trays. */
const trays = Array.from({ length: 30 }, (_, n) => n + 1)
/** All tills close shifts at the same instant, so that any tills that picked the same shift race to close it. */
const beatMs = 400

const stateAt = ({ terminal }: ChaosWindow) => terminal.drawers.state.state()
const shiftsAt = (window: ChaosWindow) => stateAt(window).drawers.flatMap(({ shift }) => shift ?? [])
const freeTrays = (window: ChaosWindow) =>
  trays.filter(tray => !shiftsAt(window).some(({ drawer }) => drawer === tray))

function needsTray(window: ChaosWindow): boolean {
  const { here, today, provisional } = stateAt(window)
  const shift = shiftsAt(window).find(({ drawer }) => drawer === here)
  return !shift || shift.day < today || provisional.some(count => count.shift.number === shift.number)
}

/** Performs a cash drawer step. If the outcome is unknown, the window retries it later. */
async function step(window: ChaosWindow, name: string, work: (operationId: string) => Promise<unknown>) {
  const operationId = newId()
  const send = async () => {
    const told = await window.recorder.attempt(name, { does: 'drawer-step', operationId }, () =>
      work(operationId),
    )
    if (told.outcome === 'unknown') window.unsettled.push({ again: send, settle: send })
  }
  await send()
}

/** Defines an operation on a shift that satisfies `fits`. The shift can be at any till. */
const onShift = (
  name: string,
  weight: number,
  fits: (shift: Shift) => boolean,
  run: (window: ChaosWindow, shift: Shift) => Promise<unknown>,
): ChaosOperation => ({
  name,
  weight,
  can: window => shiftsAt(window).some(fits),
  run: async window => void (await run(window, window.random.pick(shiftsAt(window).filter(fits)))),
})

const isSelling = ({ state, drawer }: Shift) => state === 'open' && drawer !== safe

/** Shift and cash operations. Cash payments need a shift, so a till without a tray soon opens one. */
export const drawerOperations: readonly ChaosOperation[] = [
  {
    name: 'open a shift',
    weight: 100,
    can: window => needsTray(window) && freeTrays(window).length > 0,
    run(window) {
      const { terminal, random } = window
      const tray = { drawer: random.pick(freeTrays(window)), floatMinor: random.pick([0, 100_00, 150_00]) }
      return step(window, 'open a shift', operationId =>
        terminal.drawers.open(manager, { operationId, ...tray }),
      )
    },
  },
  onShift('take a tray out', 0.3, isSelling, (window, shift) =>
    step(window, 'take a tray out', operationId =>
      window.terminal.drawers.takeOut(manager, { operationId, shift: markOf(shift), to: 'paused' }),
    ),
  ),
  onShift(
    'take a shift over',
    0.3,
    ({ drawer }) => drawer !== safe,
    (window, shift) =>
      step(window, 'take a shift over', operationId =>
        window.terminal.drawers.takeOver(manager, { operationId, shift: markOf(shift) }),
      ),
  ),
  onShift('move cash', 1.5, isSelling, (window, shift) => {
    const { terminal, random } = window
    const moved = {
      kind: random.pick(madeKind.options),
      amountMinor: 1 + random.below(50_00),
      currency: 'EUR',
    }
    return step(window, 'move cash', operationId =>
      terminal.drawers.move(manager, { operationId, shift: markOf(shift), reason: 'Needed', ...moved }),
    )
  }),
  onShift('count a drawer that is in use', 0.6, ({ state }) => state === 'open', count),
  onShift('count a tray that waits', 2, shift => shift.state !== 'open' && shift.counts.length === 0, count),
  onShift('close a shift', 4, ({ state, counts }) => state === 'counting' && counts.length > 0, close),
]

/** While offline, the count is provisional, and the till closes the shift automatically later. */
function count({ terminal, recorder, random }: ChaosWindow, shift: Shift) {
  const counted = { cash: { EUR: random.below(500_00) } }
  return recorder.attempt('count', { does: 'nothing-checked' }, () =>
    terminal.drawers.count(manager, { operationId: newId(), shift: markOf(shift), counted }),
  )
}

async function close({ terminal, recorder }: ChaosWindow, shift: Shift) {
  await pause(beatMs - (sharedNow() % beatMs))
  await recorder.attempt(
    'close a shift',
    { does: 'close-shift', shift: String(shift.number) },
    () => terminal.drawers.close(manager, { operationId: newId(), shift: markOf(shift) }),
    ({ hash }) => hash,
  )
}
