import { createDecoder, createRealTimeDecoder, type PrinterCommand } from './decode'
import { createPaper, type FakePrintout } from './paper'
import { openPort } from './port'

// A printer's status bytes, as defined in Epson's ESC/POS reference.

interface Sensors {
  isOutOfPaper: boolean
  isCoverOpen: boolean
  isPaperLow: boolean
}

const bits = (mask: number, isSet: boolean) => (isSet ? mask : 0)

/** The response to DLE EOT `n`. */
function realTimeStatus(n: number, { isOutOfPaper, isCoverOpen, isPaperLow }: Sensors): number {
  if (n === 2) return 0x12 | bits(0x04, isCoverOpen) | bits(0x20, isOutOfPaper)
  if (n === 4) return 0x12 | bits(0x0c, isPaperLow) | bits(0x60, isOutOfPaper)
  return 0x12
}

/** The response to GS r 1. */
const paperStatus = ({ isOutOfPaper, isPaperLow }: Sensors) =>
  bits(0x03, isPaperLow) | bits(0x0c, isOutOfPaper)

/** The four bytes of Automatic Status Back. */
function automaticStatus(sensors: Sensors): number[] {
  const { isOutOfPaper, isCoverOpen } = sensors
  return [
    0x10 | bits(0x08, isOutOfPaper || isCoverOpen) | bits(0x20, isCoverOpen),
    0,
    paperStatus(sensors),
    0,
  ]
}

export type { FakePrintout } from './paper'

/**
 * The printer's simulated condition:
 * - `off`: disconnects and loses its buffer;
 * - `out-of-paper`, `cover-open`: executes only real-time commands, and buffers the rest until it recovers;
 * - `mute`: prints but never responds;
 * - `garbled`: responds with rubbish;
 * - `stuck`: prints but never confirms a sheet;
 * - `stuck-after-one`: confirms only one sheet.
 */
export type Mood =
  | 'well'
  | 'paper-low'
  | 'off'
  | 'out-of-paper'
  | 'cover-open'
  | 'mute'
  | 'garbled'
  | 'stuck'
  | 'stuck-after-one'

/** The printer's model and features. */
export interface Make {
  /** 576 for 48 columns (the default), 512 for 42. */
  dots?: number
  /** The response to GS I 67. If empty, the printer does not respond. */
  model?: string
  /**
   * Whether the printer sends its status when the drawer opens and when printing stops or resumes. These reports are
   * interleaved with XOFF and XON.
   */
  hasAutomaticStatus?: boolean
  /** Unsupported commands: DLE EOT and DLE DC4, or GS r. */
  lacks?: readonly ('real-time' | 'marks')[]
  /** The printer stops reading from the network once this many commands are buffered. */
  bufferCommands?: number
  /** How long each cut takes. Default: 0. */
  cutMs?: number
}

export interface FakePrinter extends AsyncDisposable {
  readonly port: number
  /** Every sheet cut so far, in order. */
  readonly sheets: FakePrintout[]
  /** The number of times the drawer was kicked. */
  readonly kicks: number
  /** When the drawer was last kicked, on the monotonic clock. */
  readonly lastKickAt: number
  /** When each status request arrived, on the monotonic clock. */
  readonly askedAt: number[]
  become(mood: Mood): Promise<void>
  /** Prints `pieces` more sheets, then switches to `mood` when the first characters of the next sheet arrive. */
  becomeAfter(pieces: number, mood: Mood): void
  /** Resolves once the printer has received `count` status requests in total. */
  asked(count: number): Promise<void>
  /** Resolves when no client is connected. */
  hungUp(): Promise<void>
  /** Resolves once the drawer has been kicked `count` times in total. */
  kicked(count: number): Promise<void>
  /** Resolves once `count` sheets have been cut in total. */
  printed(count: number): Promise<void>
}

const [xon, xoff] = [0x11, 0x13]
const rubbish = [0x00, 0x12, 0xfe, 0x41, 0x9c, 0x00]

/** A fake roll printer on a loopback port. It follows Epson's manuals and renders its output as images. */
export async function startFakePrinter(make: Make = {}): Promise<FakePrinter> {
  const { dots = 576, model = 'TM-T20II', lacks = [], bufferCommands = Number.POSITIVE_INFINITY } = make
  const sheets: FakePrintout[] = []
  const askedAt: number[] = []
  const kickedAt: number[] = []
  const waiting: (() => void)[] = []
  const switchedOn = () => ({
    decoder: createDecoder(),
    realTime: createRealTimeDecoder(),
    paper: createPaper(dots),
    buffer: [] as PrinterCommand[],
  })
  let memory = switchedOn()
  let mood: Mood = 'well'
  let isCutting = false
  let sheetsBeforeMood = 0
  let coming: { atSheets: number; mood: Mood } | undefined

  const sensors = (): Sensors => ({
    isOutOfPaper: mood === 'out-of-paper',
    isCoverOpen: mood === 'cover-open',
    isPaperLow: mood === 'paper-low',
  })
  const isOnLine = () => !['off', 'out-of-paper', 'cover-open'].includes(mood)
  const isStuck = () =>
    mood.startsWith('stuck') && sheets.length > sheetsBeforeMood + (mood === 'stuck' ? 0 : 1)
  const answer = (...bytes: number[]) =>
    mood !== 'mute' && port.say(...(mood === 'garbled' ? rubbish : bytes))
  const report = () => {
    if (!make.hasAutomaticStatus) return
    const [first = 0, ...rest] = automaticStatus(sensors())
    for (const packet of [[first, xoff], ...rest.map(byte => [byte]), [xon]]) answer(...packet)
  }

  const carryOut = (command: PrinterCommand) => {
    if (command.does === 'kick') {
      kickedAt.push(performance.now())
      report()
    } else if (command.does === 'tell') answer(realTimeStatus(command.status, sensors()))
    else if (command.does === 'tell-model' && model) answer(0x5f, ...Buffer.from(model), 0)
    else if (command.does === 'tell-when-printed' && !lacks.includes('marks') && !isStuck())
      answer(paperStatus(sensors()))
    const sheet = memory.paper.take(command)
    if (!sheet) return
    sheets.push(sheet)
    if (!make.cutMs) return
    isCutting = true
    setTimeout(() => {
      isCutting = false
      work()
    }, make.cutMs)
  }
  const work = () => {
    while (isOnLine() && !isCutting) {
      const command = memory.buffer.shift()
      if (!command) break
      carryOut(command)
      if (command.does === 'text' && coming?.atSheets === sheets.length) void become(coming.mood)
    }
    port.setFull(memory.buffer.length >= bufferCommands)
    wake()
  }
  const take = (packet: Uint8Array) => {
    for (const command of memory.realTime.take(packet)) {
      if (command.does === 'tell') askedAt.push(performance.now())
      if (!lacks.includes('real-time')) carryOut(command)
    }
    memory.buffer.push(...memory.decoder.take(packet))
    work()
  }
  const become = async (next: Mood) => {
    mood = next
    sheetsBeforeMood = sheets.length
    coming = undefined
    if (mood === 'off') {
      memory = switchedOn()
      return port.switchOff()
    }
    report()
    await port.switchOn()
    work()
  }
  const wake = () => {
    for (const resolve of waiting.splice(0)) resolve()
  }
  const until = async (isSo: () => boolean) => {
    while (!isSo()) await new Promise<void>(resolve => waiting.push(resolve))
  }
  const port = await openPort({ packet: take, hangUp: wake })

  return {
    port: port.number,
    sheets,
    askedAt,
    get kicks() {
      return kickedAt.length
    },
    get lastKickAt() {
      return kickedAt.at(-1) ?? 0
    },
    become,
    becomeAfter(pieces, next) {
      coming = { atSheets: sheets.length + pieces, mood: next }
    },
    asked: count => until(() => askedAt.length >= count),
    hungUp: () => until(() => port.connections === 0),
    kicked: count => until(() => kickedAt.length >= count),
    printed: count => until(() => sheets.length >= count),
    [Symbol.asyncDispose]: port.switchOff,
  }
}
