import type { CardListener } from '../driver'
import { control, result, statusOf } from './codes'
import { type ZvtFields, fieldsIn, numberIn } from './fields'
import { type ZvtConnection, LineFailure, type ZvtMessage } from './line'
import { gatherReceipts } from './receipts'

/** How long a terminal may be silent. */
export interface ZvtTimeouts {
  /** Until it confirms a message: T3 of the specification. */
  confirmMs: number
  /** Between two messages of a command, unless it asks for more: T4. */
  workMs: number
}

export interface ZvtCommand {
  control: number
  data: readonly number[]
}

export interface Reply {
  /** The result: 00, or why the command was not carried out. */
  code: number
  /** The fields of the last status information. */
  status: ZvtFields
  /** The fields of the completion. */
  completion: ZvtFields
}

const minuteMs = 60_000
const none: ZvtFields = new Map()
const isConfirmation = (message: ZvtMessage) => message.control >= control.accepted

/**
 * Sends a command. The terminal confirms it, sends statuses and receipts, and ends with a completion or an abort. The
 * till confirms each of these.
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

/** The result in a confirmation. `84 1E` has it as its data. */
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
      // It answers an abort. A terminal that has accepted one may send nothing more.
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
