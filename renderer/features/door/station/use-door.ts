import { useEffect, useRef, useState } from 'react'
import { newId } from '#shared/base/ids'
import type { DoorState, DoorVerdict } from '#shared/door/contract'
import type { DoorResult, PassageDirection } from '#shared/door/entry'
import { followStates } from '../../../stores/follow-states'
import { isCallFailure, pause, terminal } from '../../../transport'
import { isThrough, leading, signals, sound } from './signal'

/** The door's state. A new object is returned every second. */
export function useDoorState(): DoorState | undefined {
  const [state, setState] = useState<DoorState>()
  useEffect(() => followStates(signal => terminal.door.state(undefined, { signal }), setState), [])
  return state
}

/** A scanned code, or selected members of a party. */
export type Who = { readings: string[] } | { orderId: string; eventId: string; ticketIds: string[] }

interface DoorRequest {
  scanId: string
  way: PassageDirection
  who: Who
}

export interface DoorAnswer extends DoorRequest {
  /** Empty if the till has not responded. */
  verdicts: DoorVerdict[]
}

const answerWithinMs = 3_000
/** The green light must time out, or it would appear to admit the next customer even if their scan failed. */
const greenForMs = 8_000

/** Returns the till's response, or undefined on failure or timeout. */
async function inTime<T>(call: Promise<T>) {
  const waiting = new AbortController()
  const said = await Promise.race([call, pause(answerWithinMs, waiting.signal)]).catch((failure: unknown) => {
    if (!isCallFailure(failure)) reportError(failure)
  })
  waiting.abort()
  return said
}

/** The last people that this screen let through. `back` is the outcome of undoing their scan. */
export interface LastPassage extends Pick<DoorAnswer, 'scanId' | 'way' | 'verdicts'> {
  back?: 'done' | 'unanswered' | 'overtaken'
}

/** Survives a visit to the door's set-up page, unless a different performance is selected there. */
let kept: { eventId: string | undefined; last: LastPassage | undefined } | undefined

/** Sends admission requests to the till and keeps the latest response. */
export function useAnswers(eventId: string | undefined) {
  const [answer, setAnswer] = useState<DoorAnswer>()
  const [last, setLast] = useState(kept?.eventId === eventId ? kept?.last : undefined)
  useEffect(() => {
    kept = { eventId, last }
  }, [eventId, last])
  /** Scans that may already have admitted someone. A retry with the same id returns the original result, not "already in". */
  const unanswered = useRef(new Map<string, string>())
  const asked = useRef(0)

  useEffect(() => {
    if (!answer?.verdicts.length || !answer.verdicts.every(isThrough)) return
    const timer = setTimeout(() => setAnswer(undefined), greenForMs)
    return () => clearTimeout(timer)
  }, [answer])

  async function send(
    { scanId, way, who }: DoorRequest,
    despite?: DoorResult,
  ): Promise<DoorVerdict | undefined> {
    const turn = ++asked.current
    setAnswer(undefined)
    const request = { scanId, way, despite }
    const call =
      'readings' in who
        ? terminal.door.scan({ ...request, ...who })
        : terminal.door.admit({ ...request, ...who })
    const said = await inTime(call)
    if (said) unanswered.current.delete(JSON.stringify([way, who]))
    else unanswered.current.set(JSON.stringify([way, who]), scanId)
    const verdicts = said ? said.verdicts : []
    const verdict = leading(verdicts)
    if (turn === asked.current) setAnswer({ scanId, way, who, verdicts })
    if (verdicts.some(isThrough)) setLast({ scanId, way, verdicts: verdicts.filter(isThrough) })
    sound(verdict ? signals[verdict.result] : 'stop')
    return verdict
  }

  async function takeBack(passage: LastPassage) {
    setAnswer(undefined)
    const said = await inTime(terminal.door.takeBack({ scanId: passage.scanId }))
    const back = said ? (said.isOvertaken ? 'overtaken' : 'done') : 'unanswered'
    setLast(now => (now?.scanId === passage.scanId ? { ...now, back } : now))
    sound(back === 'done' ? 'out' : 'stop')
  }

  return {
    answer,
    last,
    takeBack,
    ask: (way: PassageDirection, who: Who) =>
      send({ way, who, scanId: unanswered.current.get(JSON.stringify([way, who])) ?? newId() }),
    overrule: () => answer && send(answer, leading(answer.verdicts)?.result),
    clear: () => setAnswer(undefined),
  }
}
