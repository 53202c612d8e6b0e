import type { CardListener } from '../driver'
import { control, result, statusOf } from './codes'
import { fieldsIn, numberIn, type ZvtFields } from './fields'
import { LineFailure, type ZvtConnection, type ZvtMessage } from './line'
import { gatherReceipts } from './receipts'

/** Timeouts for a terminal's responses. */
export interface ZvtTimeouts {
  /** The time allowed to acknowledge a message (T3 in the specification). */
  confirmMs: number
  /** The time allowed between two messages of a command, unless the terminal requests more (T4). */
  workMs: number
}

export interface ZvtCommand {
  control: number
  data: readonly number[]
}

export interface Reply {
  /** The result code: 00 for success, otherwise the reason for the failure. */
  code: number
  /** The fields of the last "Status Information" message. */
  status: ZvtFields
  /** The fields of the "Completion" message. */
  completion: ZvtFields
}

const minuteMs = 60_000
const none: ZvtFields = new Map()
const isConfirmation = (message: ZvtMessage) => message.control >= control.accepted

/**
 * Sends a command. The terminal acknowledges it, sends statuses and receipts, and finishes with a completion or abort
 * message. The till acknowledges each of these messages.
 * @throws LineFailure
 */
export async function sendCommand(
  line: ZvtConnection,
  command: ZvtCommand,
  patience: ZvtTimeouts,
  listener: CardListener & { abort?: AbortSignal | undefined },
): Promise<Reply> {
  line.send(command.control, command.data)
  const first = await line.next(patience.confirmMs)
  if (!isConfirmation(first)) throw new LineFailure('not-a-terminal')
  const code = refusalIn(first)
  if (code !== result.ok) return { code, status: none, completion: none }

  const { abort } = listener
  const stop = () => {
    line.send(control.abort)
    line.hurry(patience.confirmMs)
  }
  abort?.addEventListener('abort', stop)
  if (abort?.aborted) line.send(control.abort)
  const receipts = gatherReceipts(listener.receipt)
  try {
    return await follow(line, patience, listener, receipts)
  } finally {
    abort?.removeEventListener('abort', stop)
    receipts.end()
  }
}

/** The result code in an acknowledgement. For `84 1E`, the code is in the data. */
function refusalIn(message: ZvtMessage): number {
  const code = message.control & 0xff
  return code === (control.aborted & 0xff) ? (message.data[0] ?? code) : code
}

async function follow(
  line: ZvtConnection,
  patience: ZvtTimeouts,
  listener: CardListener,
  receipts: ReturnType<typeof gatherReceipts>,
): Promise<Reply> {
  let status = none
  let waitMs = patience.workMs
  for (;;) {
    const message = await line.next(waitMs)
    const { data } = message
    if (isConfirmation(message)) {
      // This acknowledges an abort. After accepting an abort, a terminal might not send anything else.
      waitMs = refusalIn(message) === result.ok ? patience.confirmMs : patience.workMs
      continue
    }
    waitMs = patience.workMs
    const isKnown = known.includes(message.control)
    line.send(isKnown ? control.accepted : control.refused | result.notPossible)
    switch (message.control) {
      case control.completion:
        return { code: result.ok, status, completion: fieldsIn(data) }
      case control.aborted:
        return { code: data[0] || result.notPossible, status, completion: none }
      case control.statusInformation:
        status = fieldsIn(data)
        break
      case control.intermediateStatus:
        listener.status(statusOf(data[0] ?? 0xff))
        waitMs = Math.max(waitMs, (numberIn(data.subarray(1, 2)) ?? 0) * minuteMs)
        break
      case control.printLine:
        receipts.line(data)
        break
      case control.printBlock:
        receipts.block(data)
    }
  }
}

const known: number[] = [
  control.completion,
  control.aborted,
  control.statusInformation,
  control.intermediateStatus,
  control.printLine,
  control.printBlock,
]
