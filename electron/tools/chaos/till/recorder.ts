import { openSync, writeSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { isRefusal } from '#shared/contract/refusals'
import { ClusterFailure } from '../../../cluster/etcd/model'
import { refusalOf } from '../../../terminal/refusing'
import { sharedNow } from '../../bench/clock'
import type { AttemptOutcome, ChaosAttempt, Subject } from '../history'

/* A terminal logs one line when an attempt begins and one when it ends. Writes are unbuffered, so a kill loses nothing. */

type RecorderLine =
  | { t: 'begin'; id: string; operation: string; subject: Subject; at: number }
  | { t: 'end'; id: string; at: number; outcome: AttemptOutcome; code?: string; stepId?: string }

/** An attempt's outcome, as its caller sees it. */
export type RecordedOutcome<T> =
  | { outcome: 'ok'; value: T }
  | { outcome: 'refused' | 'unknown' | 'broken'; code: string }

export interface Recorder {
  /** Runs `work` and records its timing and outcome. `stepOf` returns the marker that the operation left in its basket. */
  attempt<T>(
    operation: string,
    subject: Subject,
    work: () => Promise<T>,
    stepOf?: (value: T) => string | undefined,
  ): Promise<RecordedOutcome<T>>
}

export function openRecorder(path: string): Recorder {
  const file = openSync(path, 'a')
  const write = (line: RecorderLine) => writeSync(file, `${JSON.stringify(line)}\n`)
  let attempts = 0
  return {
    async attempt(operation, subject, work, stepOf) {
      const id = `${process.pid}.${++attempts}`
      write({ t: 'begin', id, operation, subject, at: sharedNow() })
      try {
        const value = await work()
        const stepId = stepOf?.(value)
        write({ t: 'end', id, at: sharedNow(), outcome: 'ok', ...(stepId !== undefined && { stepId }) })
        return { outcome: 'ok', value }
      } catch (error) {
        const told = wordFor(error)
        write({ t: 'end', id, at: sharedNow(), ...told })
        return told
      }
    },
  }
}

/** Classifies an error as the router does. A transaction that etcd rejects as malformed is a bug, not a refusal. */
function wordFor(error: unknown): { outcome: 'refused' | 'unknown' | 'broken'; code: string } {
  const said = error instanceof ClusterFailure && error.reason !== 'malformed' ? refusalOf(error) : error
  if (!isRefusal(said))
    return { outcome: 'broken', code: said instanceof Error ? (said.stack ?? said.message) : String(said) }
  return { outcome: said.code === 'OUTCOME_UNKNOWN' ? 'unknown' : 'refused', code: said.code }
}

/** Reads the attempts that a terminal recorded, across all restarts. */
export async function readAttempts(path: string, terminalId: string): Promise<ChaosAttempt[]> {
  const text = await readFile(path, 'utf8').catch(() => '')
  const attempts = new Map<string, ChaosAttempt>()
  for (const line of text.split('\n')) {
    if (line === '') continue
    const entry: RecorderLine = JSON.parse(line)
    if (entry.t === 'begin') {
      const { id, operation, subject, at } = entry
      attempts.set(id, {
        id: `${terminalId}.${id}`,
        terminalId,
        operation,
        subject,
        startedAt: at,
        endedAt: undefined,
        outcome: 'unknown',
        code: undefined,
        stepId: undefined,
      })
      continue
    }
    const attempt = attempts.get(entry.id)
    if (!attempt) continue
    attempt.endedAt = entry.at
    attempt.outcome = entry.outcome
    attempt.code = entry.code
    attempt.stepId = entry.stepId
  }
  return [...attempts.values()]
}
