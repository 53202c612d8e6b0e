import type { Service } from '#shared/contract/service'
import type { TillLog } from '#shared/logs/contract'
import { logLinesAtMost } from '#shared/logs/log-lines'
import { put } from '../../cluster/etcd/txn'
import { keyspace, type LogQuestion, logsSince } from '../../data/keyspace'
import { isNewer } from '../../platform/installation/versions'
import type { Uses } from '../../terminal/uses'
import { askTills } from './ask-tills'
import { ownLines } from './own-lines'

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
