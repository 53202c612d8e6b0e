import { createReadStream } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { newId } from '#shared/base/ids'
import type { Service } from '#shared/contract/service'
import type { TillLog } from '#shared/logs/contract'
import { type LogFilter, type LogLine, logLevel, logLinesAtMost } from '#shared/logs/log-lines'
import { gather } from '../../checks/audit/gather'
import { ClusterFailure } from '../../cluster/etcd/model'
import { put } from '../../cluster/etcd/txn'
import { keyspace, type LogQuestion, logsSince } from '../../data/keyspace'
import { isNewer } from '../../platform/installation/versions'
import type { Uses } from '../../terminal/uses'
import { sharedLine } from './shared-line'

/** The current log file and the previous one. They total 5 to 10 MiB, which a till can read in time to respond. */
const filesAtMost = 2

const byNumber = new Intl.Collator('en', { numeric: true }).compare
const rankOf = (level: LogLine['level']) => logLevel.options.indexOf(level)

/** The newest matching lines of this till's log, oldest first. Reads in chunks to avoid blocking the counter. */
async function ownLines(folder: string, filter: LogFilter): Promise<LogLine[]> {
  const words = filter.text.toLowerCase().split(/\s+/)
  const matches = ({ level, action, message, detail }: LogLine) => {
    const said = `${action} ${message} ${detail}`.toLowerCase()
    return rankOf(level) >= rankOf(filter.level) && words.every(word => said.includes(word))
  }
  const names = (await readdir(folder).catch(() => [])).filter(name => /^box-office\.\d+\.log$/.test(name))
  const found: LogLine[] = []
  for (const name of names.sort(byNumber).slice(-filesAtMost))
    for await (const text of createInterface({ input: createReadStream(join(folder, name)) })) {
      const line = sharedLine(text)
      if (line && matches(line) && found.push(line) > logLinesAtMost) found.shift()
    }
  return found
}

/** The request and its responses expire after this time if the requesting till crashes. */
const leaseTtlSeconds = 30

/**
 * Requests log lines from the `awaited` tills. The request and responses are deleted before this returns.
 * @returns the lines from each till that responded; empty if the request cannot be written to the cluster
 */
async function askTills(
  { connection, terminalId, log }: Uses<'connection' | 'terminalId' | 'log'>,
  filter: LogFilter,
  awaited: readonly string[],
): Promise<Map<string, { lines: LogLine[] }>> {
  if (awaited.length === 0) return new Map()
  const { logQuestion, logAnswer } = keyspace
  const questionId = newId()
  const question = logQuestion.encode({ questionId, askedBy: terminalId, filter })
  try {
    const leaseId = await connection.leases.grant(leaseTtlSeconds)
    await connection.txn({ compare: [], success: [put(logQuestion.key(questionId), question, { leaseId })] })
    const answers = await gather({ connection, log }, logAnswer, questionId, awaited)
    // If this fails, the lease expires anyway.
    await connection.leases.revoke(leaseId).catch(() => {})
    return answers
  } catch (error) {
    if (!(error instanceof ClusterFailure)) throw error
    return new Map()
  }
}

/** Shows the logs of all tills and responds to other tills' log requests. Nothing is read or written until logs are requested. */
export interface Logs extends Service<'logs'> {
  close(): void
}

interface LogsOptions extends Uses<'connection' | 'replica' | 'terminalId' | 'log'> {
  /** The folder with this till's log files. */
  folder: string
}

export function createLogs(options: LogsOptions): Logs {
  const { connection, replica, terminalId: own, folder, log } = options

  /** A late response fails because the request's lease has expired. */
  async function answer({ questionId, askedBy, filter }: LogQuestion, leaseId: string): Promise<void> {
    if (askedBy === own || (filter.terminalId ?? own) !== own) return
    const text = keyspace.logAnswer.encode({
      questionId,
      terminalId: own,
      lines: await ownLines(folder, filter),
    })
    const success = [put(keyspace.logAnswer.key(questionId, own), text, { leaseId })]
    await connection.txn({ compare: [], success })
  }

  function whyNoAnswer(terminalId: string): TillLog['state'] {
    const presence = replica.state.presences.get(terminalId)
    if (!presence) return 'off'
    return isNewer(logsSince, presence.version ?? '0.0.0') ? 'older' : 'silent'
  }

  return {
    close: replica.onChange(({ logQuestions }) => {
      for (const { question, leaseId } of logQuestions)
        answer(question, leaseId).catch((err: unknown) =>
          log.warn({ 'event.action': 'log-not-shared', err }, 'could not send log lines to another till'),
        )
    }),

    async read(filter) {
      const isAsked = (terminalId: string) => (filter.terminalId ?? terminalId) === terminalId
      const others = [...replica.state.presences.keys()].filter(one => one !== own && isAsked(one))
      const answers = await askTills(options, filter, others)
      if (isAsked(own)) answers.set(own, { lines: await ownLines(folder, filter) })
      const stateOf = (one: string) =>
        answers.has(one) ? 'answered' : isAsked(one) ? whyNoAnswer(one) : 'not-asked'
      return {
        tills: [...replica.state.terminals.values()]
          // An unattended terminal writes to its host's log.
          .filter(({ hostedBy }) => hostedBy === undefined)
          .map(({ terminalId, name }) => ({ terminalId, name, state: stateOf(terminalId) })),
        lines: [...answers]
          .flatMap(([terminalId, { lines }]) => lines.map(line => ({ ...line, terminalId })))
          .sort((one, other) => Date.parse(one.at) - Date.parse(other.at))
          .slice(-logLinesAtMost)
          .reverse(),
      }
    },
  }
}
