import type { CardTerminalSettings, NotDone } from '#shared/cards/card-terminal'
import { type CardListener, type CardResponse, type CardTraceMark, type Driver, noAnswer } from '../driver'
import { currencyNumbers, failureOf, result } from './codes'
import { type Reply, sendCommand, type ZvtCommand, type ZvtTimeouts } from './command'
import { commandsFor, type ZvtCommands } from './commands'
import { field, numberIn, type ZvtFields } from './fields'
import { LineFailure, openLine } from './line'
import { outcomeOf, outcomeSince, receiptNumberIn, resultOf } from './outcomes'

const specified: ZvtTimeouts = { confirmMs: 5_000, workMs: 180_000 }
const deaf: CardListener = { status() {}, receipt() {} }

/** A connection on which the terminal has accepted the till. */
interface ZvtSession {
  deviceId: string
  /** Whether the terminal's status byte asks for initialisation or diagnostics. Many terminals accept payments regardless. */
  needsService: boolean
  commands: ZvtCommands
  send(command: ZvtCommand, listener?: Parameters<typeof sendCommand>[3]): Promise<Reply>
}

/**
 * Controls a card terminal using the ZVT protocol over TCP. See docs/internals/cards.md for the supported subset.
 * @param closing closes every connection
 */
export function zvtDriver(
  terminal: CardTerminalSettings,
  closing: AbortSignal,
  patience = specified,
): Driver {
  /** Registers with the terminal and runs `work`. A connection failure is returned as `not-done`. */
  async function inSession<T>(
    currency: string,
    work: (session: ZvtSession) => Promise<T>,
    abort?: AbortSignal,
  ): Promise<T | NotDone> {
    const currencyNumber = currencyNumbers[currency]
    if (!currencyNumber) return { is: 'not-done', why: 'currency' }
    const commands = commandsFor(terminal, currencyNumber)
    const line = openLine(terminal, closing)
    const send: ZvtSession['send'] = (command, listener = { ...deaf, abort }) =>
      sendCommand(line, command, patience, listener)
    try {
      const { code, completion } = await send(commands.register)
      if (abort?.aborted) return { is: 'not-done', why: 'aborted' }
      if (code !== result.ok) return failureOf(code)
      const deviceId = completion.get(field.deviceId)?.toString('hex') ?? ''
      const needsService = ((completion.get(field.status)?.[0] ?? 0) & 0x03) !== 0
      return await work({ deviceId, needsService, commands, send })
    } catch (error) {
      if (error instanceof LineFailure) return { is: 'not-done', why: abort?.aborted ? 'aborted' : error.why }
      throw error
    } finally {
      line.close()
    }
  }

  return {
    signOn: currency =>
      inSession(currency, async ({ deviceId, needsService }) =>
        needsService
          ? ({ is: 'not-done', why: 'needs-service' } as const)
          : { is: 'ready' as const, deviceId },
      ),

    carryOut: (task, listener) =>
      inSession(
        task.currency,
        async session => {
          const { commands, deviceId } = session
          let code: number = result.ok
          const attempt = async (command: ZvtCommand): Promise<CardResponse> => {
            const last = await lastTransaction(session)
            if ('is' in last) return last
            if (listener.abort.aborted) return { is: 'not-done', why: 'aborted' }
            await listener.beginning(last.mark)
            const reply = await session.send(command, listener).catch(unlessLineFailed)
            code = reply ? resultOf(reply) : result.ok
            return reply ? outcomeOf(task, deviceId, reply) : noAnswer
          }
          if (task.does === 'close-day') return attempt(commands.endOfDay)
          if (task.does === 'charge') return attempt(commands.authorise(task.amountMinor))
          const receiptNumber = receiptNumberIn(task.reverses, deviceId)
          if (receiptNumber) {
            const reversed = await attempt(commands.reverse(receiptNumber, task.amountMinor))
            if (reversed.is !== 'not-done' || code !== result.notReversible) return reversed
          }
          return attempt(commands.refund(task.amountMinor))
        },
        listener.abort,
      ),

    async findOut(task, before, listener) {
      let answer: CardResponse = noAnswer
      await inSession(task.currency, async session => {
        const last = await lastTransaction(session)
        if ('is' in last) return
        answer = outcomeSince(task, before, last.mark, last.status)
        if (answer.is === 'done') await session.send(session.commands.lastReceipt, listener)
      })
      return answer
    },
  }
}

/** Requests the terminal's last transaction. Returns no fields if there is none or the terminal does not support the command. */
async function lastTransaction(
  session: ZvtSession,
): Promise<{ mark: CardTraceMark; status: ZvtFields } | NotDone> {
  const { code, status } = await session.send(session.commands.lastStatus)
  if (status.size === 0 && failureOf(code).why === 'busy') return failureOf(code)
  return { mark: { deviceId: session.deviceId, trace: numberIn(status.get(field.trace)) }, status }
}

function unlessLineFailed(error: unknown): undefined {
  if (!(error instanceof LineFailure)) throw error
}
