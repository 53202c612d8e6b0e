import { Refusal } from '#shared/contract/refusals'
import type { Movement } from '#shared/drawers/movement'
import { type Drawer, markOf, type Shift, safe, tillOf } from '#shared/drawers/shift'
import type { ShiftMark } from '#shared/drawers/shift-mark'
import type { DrawerNumberSeries, Sequences } from '../../data/keyspace'
import { type DrawerSeriesName, takeNumber } from './skipping'

/** Who performs a step, where and when. */
export interface CashBookContext {
  by: string
  terminalId: string
  at: string
  today: string
  currency: string
  version: string | undefined
}

type MovementDetails = Pick<
  Movement,
  'kind' | 'drawer' | 'currency' | 'amountMinor' | 'reason' | 'corrects' | 'reverses' | 'witness' | 'takenAt'
>

/** The venue's drawers and sequences as read by one step. The step modifies this copy, and `carryOut` writes the changes. */
export class CashBook {
  readonly movements: Movement[] = []
  /** The numbers that a recovered step originally had. They are issued first, if they are still unused. */
  printed: Partial<Record<DrawerSeriesName, number[]>> = {}

  constructor(
    readonly now: CashBookContext,
    readonly drawers: Map<number, Drawer>,
    readonly allSequences: Map<string, Sequences>,
    readonly series: DrawerNumberSeries,
  ) {}

  nextNumber(name: DrawerSeriesName): number {
    const printed = this.printed[name]?.shift()
    return printed && takeNumber(this.series, name, printed) ? printed : ++this.series[name]
  }

  drawer(number: number): Drawer {
    const drawer = this.drawers.get(number) ?? { number, rest: {} }
    this.drawers.set(number, drawer)
    return drawer
  }

  /** @throws Refusal `SHIFT_IS` if the shift is closed */
  shift({ number, drawer }: ShiftMark): Shift {
    const shift = this.drawers.get(drawer)?.shift
    if (shift?.number !== number) throw new Refusal('SHIFT_IS', { drawer, state: 'closed' })
    return shift
  }

  /** Opens a shift whose tray is not yet in a till. */
  open(drawer: Drawer, float: Shift['float'], day = this.now.today): Shift {
    const { by: cashier, at: openedAt, currency } = this.now
    const mark = { number: this.nextNumber('lastShift'), drawer: drawer.number, day }
    drawer.shift = { ...mark, state: 'open', cashier, openedAt, currency, float, stints: [], counts: [] }
    return drawer.shift
  }

  /** Opens a tray's shift. The safe makes up any difference between the float and the cash left in the tray. */
  openTray(drawer: Drawer, floatMinor: number, day = this.now.today): Shift {
    const { currency } = this.now
    const shift = this.open(drawer, { ...drawer.rest, [currency]: floatMinor }, day)
    const moreMinor = floatMinor - (drawer.rest[currency] ?? 0)
    if (moreMinor !== 0)
      this.move(
        { kind: 'float', drawer: drawer.number, currency, amountMinor: Math.abs(moreMinor), reason: '' },
        { [moreMinor > 0 ? 'from' : 'to']: this.safeShift(), day },
      )
    return shift
  }

  /** The safe's shift, which opens with its first movement. A movement ends any count of the safe in progress. */
  safeShift(): Shift {
    const drawer = this.drawer(safe)
    const shift = drawer.shift ?? this.open(drawer, drawer.rest)
    shift.state = 'open'
    return shift
  }

  /** Puts a tray into this till. The previous tray is paused, unless its day is over. */
  putIn(shift: Shift): void {
    const { terminalId, today } = this.now
    const before = [...this.drawers.values()].find(drawer => tillOf(drawer.shift) === terminalId)?.shift
    if (before === shift) return
    if (before) this.takeOut(before, before.day === today ? 'paused' : 'counting')
    this.takeOut(shift, 'paused')
    const sequences = this.#sequencesOf(terminalId)
    sequences.shift = markOf(shift)
    shift.state = 'open'
    shift.stints.push({ terminalId, from: sequences.lastAudit + 1 })
  }

  /** Takes a tray out of whichever till it is in. */
  takeOut(shift: Shift, state: 'paused' | 'counting'): void {
    shift.state = state
    const stint = shift.stints.find(({ to }) => to === undefined)
    if (!stint) return
    const sequences = this.#sequencesOf(stint.terminalId)
    stint.to = sequences.lastAudit
    sequences.shift = undefined
  }

  /** Records a movement. A movement involving a tray is dated to the business day of that tray's shift. */
  move(
    moved: MovementDetails,
    { from, to, day }: { from?: Shift | undefined; to?: Shift | undefined; day: string },
  ): Movement {
    const { by, at, terminalId, version } = this.now
    for (const shift of [from, to]) if (shift) shift.movedOn = widened(shift.movedOn, day)
    const ends = { ...(from && { from: markOf(from) }), ...(to && { to: markOf(to) }) }
    const movement = {
      number: this.nextNumber('lastMovement'),
      day,
      ...moved,
      ...ends,
      at,
      by,
      terminalId,
      version,
    }
    this.movements.push(movement)
    return movement
  }

  #sequencesOf(terminalId: string): Sequences {
    const sequences = this.allSequences.get(terminalId)
    if (!sequences) throw new Refusal('NOT_FOUND', { what: 'till', id: terminalId })
    return sequences
  }
}

export const widened = (days: Shift['movedOn'], day: string): Shift['movedOn'] => {
  const [first = day, last = day] = days ?? []
  return [first < day ? first : day, last > day ? last : day]
}

/** The refusal for a shift whose state or location does not allow a step. */
export const shiftIs = (shift: Shift) =>
  new Refusal('SHIFT_IS', { drawer: shift.drawer, state: shift.state, terminalId: tillOf(shift) })
