/** Windows' print queues. Any call may wait for a driver or another computer, so none runs on the main thread. */

import type { JobState, Printers, PrintQueue, QueueProblem, Unknown } from '../model'
import { koffi, native } from './native'

const winspool = (declaration: string) => native('winspool.drv', `uint32 __stdcall ${declaration}`).async
const into = 'void *buffer, uint32 size, _Out_ uint32 *needed'
const enumPrinters = winspool(
  `EnumPrintersW(uint32 flags, str16 server, uint32 level, ${into}, _Out_ uint32 *count)`,
)
const openPrinter = winspool('OpenPrinterW(str16 name, _Out_ intptr_t *printer, void *defaults)')
const closePrinter = winspool('ClosePrinter(intptr_t printer)')
const getPrinter = winspool(`GetPrinterW(intptr_t printer, uint32 level, ${into})`)
const startDocument = winspool('StartDocPrinterW(intptr_t printer, uint32 level, str16 *titleFileAndType)')
const writePrinter = winspool(
  'WritePrinter(intptr_t printer, void *bytes, uint32 size, _Out_ uint32 *written)',
)
const endDocument = winspool('EndDocPrinter(intptr_t printer)')
const abortDocument = winspool('AbortPrinter(intptr_t printer)')
const getJob = winspool(`GetJobW(intptr_t printer, uint32 job, uint32 level, ${into})`)
const setJob = winspool('SetJobW(intptr_t printer, uint32 job, uint32 level, void *info, uint32 command)')

const localAndConnected = 0x2 | 0x4
const deleteJob = 5
/** The attribute behind "Use Printer Offline". Windows also sets it while a USB printer is unplugged. */
const worksOffline = 0x400
/** Sizes and offsets in PRINTER_INFO_4, PRINTER_INFO_2 and JOB_INFO_1 on a 64-bit system. */
const layout = { listEntry: 24, printerAttributes: 104, printerStatus: 124, jobStatus: 56 }

/** PRINTER_STATUS_ flags. The first match wins. */
const queueProblems: [number, QueueProblem][] = [
  [0x4, 'refused'], // PENDING_DELETION
  [0x1, 'stopped'], // PAUSED
  [0x80 | 0x1000, 'off'], // OFFLINE, NOT_AVAILABLE
  [0x10, 'out-of-paper'], // PAPER_OUT
  [0x40_0000, 'cover-open'], // DOOR_OPEN
  [0x2 | 0x8 | 0x40 | 0x10_0000, 'fault'], // ERROR, PAPER_JAM, PAPER_PROBLEM, USER_INTERVENTION
]
/** JOB_STATUS_ flags. A printed job is also flagged as deleted. */
const jobStates: [number, JobState][] = [
  [0x80 | 0x1000, 'printed'], // PRINTED, COMPLETE
  [0x4 | 0x100, 'cancelled'], // DELETING, DELETED
  [0x1, 'stopped'], // PAUSED
  [0x20, 'off'], // OFFLINE
  [0x40, 'out-of-paper'], // PAPEROUT
  [0x2 | 0x200 | 0x400, 'fault'], // ERROR, BLOCKED_DEVQ, USER_INTERVENTION
  [0x10, 'printing'], // PRINTING
]
const meaningOf = <T>(status: number, rows: [number, T][]) => rows.find(([flags]) => status & flags)?.[1]

let last: Promise<unknown> = Promise.resolve()

/** Runs one operation at a time, so that hung calls cannot exhaust the threads that also write the till's files. */
function inTurn<T>(work: () => Promise<T>): Promise<T> {
  const done = last.then(work)
  last = done.catch(() => {})
  return done
}

/** @returns undefined if the queue cannot be opened */
const withQueue = <T>(name: string, work: (printer: number) => Promise<T>) =>
  inTurn(async () => {
    const opened: [number] = [0]
    if (!(await openPrinter(name, opened, null))) return undefined
    return work(opened[0]).finally(() => closePrinter(opened[0]))
  })

/** Calls a function that fills a buffer, retrying with a larger buffer if needed. @returns undefined on failure */
async function read(fill: (buffer: Buffer, size: number, needed: [number]) => Promise<number>) {
  for (let size = 16_384; ; ) {
    const buffer = Buffer.alloc(size)
    const needed: [number] = [0]
    if (await fill(buffer, size, needed)) return buffer
    if (needed[0] <= size) return undefined
    size = needed[0] * 2
  }
}

/** @returns undefined if the spooler returns no information */
async function readQueue(printer: number): Promise<Pick<PrintQueue, 'problem'> | undefined> {
  const info = await read((...buffer) => getPrinter(printer, 2, ...buffer))
  if (!info) return undefined
  // Level 6 holds only the status. Wine reports the status at no other level.
  const own = await read((...buffer) => getPrinter(printer, 6, ...buffer))
  const status = info.readUInt32LE(layout.printerStatus) | (own?.readUInt32LE() ?? 0)
  const isOffline = info.readUInt32LE(layout.printerAttributes) & worksOffline
  return { problem: meaningOf(status, queueProblems) ?? (isOffline ? 'off' : undefined) }
}

async function queues(): Promise<PrintQueue[] | Unknown> {
  const count: [number] = [0]
  const list = await inTurn(() =>
    read((...buffer) => enumPrinters(localAndConnected, null, 4, ...buffer, count)),
  )
  if (!list) return 'unknown'
  return Array.from({ length: count[0] }, (_, n) => {
    const name: string = koffi().decode(list, n * layout.listEntry, 'str16')
    return { name, label: name }
  })
}

async function stateOf(printer: number, job: number): Promise<JobState | Unknown> {
  const info = await read((...buffer) => getJob(printer, job, 1, ...buffer))
  if (info) return meaningOf(info.readUInt32LE(layout.jobStatus), jobStates) ?? 'waiting'
  return (await readQueue(printer)) ? 'gone' : 'unknown'
}

export const spooler: Omit<Printers, 'openPort'> = {
  queues,
  async queue(name) {
    const state = await withQueue(name, async printer => (await readQueue(printer)) ?? ('unknown' as const))
    if (state) return state === 'unknown' ? state : { name, label: name, ...state }
    const all = await queues()
    return all === 'unknown' || all.some(queue => queue.name === name) ? 'unknown' : 'gone'
  },
  async sendRaw(name, { title, bytes }, signal) {
    const job = await withQueue(name, async printer => {
      signal.throwIfAborted()
      const started = await startDocument(printer, 1, [title, null, 'RAW'])
      if (!started) return undefined
      const written = [0]
      const isWhole =
        (await writePrinter(printer, bytes, bytes.length, written)) && written[0] === bytes.length
      if (isWhole && (await endDocument(printer))) return started
      await abortDocument(printer)
      return undefined
    })
    if (!job) throw new Error(`Windows did not take the job for ${name}`)
    return {
      state: async () => (await withQueue(name, printer => stateOf(printer, job))) ?? 'unknown',
      cancel: async () => void (await withQueue(name, printer => setJob(printer, job, 0, null, deleteJob))),
    }
  },
}
