import type { Socket } from 'node:net'
import { join, resolve } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { isRefusal } from '#shared/contract/refusals'
import manifest from '../../../package.json' with { type: 'json' }
import { isNewer } from '../../platform/installation/versions'
import type { Log } from '../../platform/logging/log'
import { childCommand } from '../../platform/processes/child-command'
import { type ControlCaller, callAt } from '../../platform/processes/control'
import { spawnApart } from '../../platform/processes/spawn-apart'
import { type ObservableState, toldState } from '../../platform/told-state'
import { dataFolderFailure, readRunning } from '../data-folder'
import type { AgentUpdate } from './news'
import type { AgentCommands } from './orders'
import { refused } from './refuse'

/** A handle on a data folder's node agent, used by the application and by commands. */
export interface NodeAgent extends ObservableState<AgentUpdate> {
  /** @throws Refusal */
  ask: ControlCaller<AgentCommands>
  /** Stops the node agent and its node, unless the agent is set to keep running or has other followers. */
  close(): Promise<void>
}

export interface AgentFollowOptions {
  dataDir: string
  /** The node agent's subfolder. */
  keeper: string
  /** Whether the node agent keeps running after this process exits. Applies only to a computer that stores data. */
  stays?: boolean | undefined
  /** Called once a new node agent's process has been spawned. */
  onBegun?: (() => void) | undefined
  log: Log
}

const startsWithinMs = 60_000
const startAgainMs = 1_000

/**
 * Connects to a data folder's node agent. Starts a new agent if none is running, or if the current agent dies or is an
 * older version.
 * @throws DataFolderFailure
 */
export async function followNodeAgent(options: AgentFollowOptions): Promise<NodeAgent> {
  let onNews = (_: AgentUpdate) => {}
  let line = await reach(options, news => onNews(news))
  const { set, ...told } = toldState(line.lastNews())
  onNews = set
  const closing = new AbortController()

  async function stayConnected(): Promise<void> {
    for (;;) {
      await line.closed
      await pause(startAgainMs, undefined, closing).catch(() => {})
      if (closing.signal.aborted) return
      try {
        line = await reach(options, set)
        if (closing.signal.aborted) line.close()
      } catch (err) {
        options.log.error(
          { 'event.action': 'keeper-not-started', err },
          'could not start the node agent; will try again',
        )
      }
    }
  }
  void stayConnected()

  return {
    ...told,
    ask: (order, ...input) =>
      line.ask(order, ...input).catch((error: Error) => {
        throw isRefusal(error) ? error : refused('failed', error.message)
      }),
    async close() {
      closing.abort()
      if (await line.ask('leave').catch(() => false)) await line.closed
      line.close()
    },
  }
}

async function reach(options: AgentFollowOptions, onNews: (news: AgentUpdate) => void) {
  const folder = join(options.dataDir, options.keeper)
  let started: ReturnType<typeof startNodeAgent> | undefined
  for (const giveUpAt = performance.now() + startsWithinMs; performance.now() < giveUpAt; await pause(25)) {
    if (started?.status()) throw dataFolderFailure(folder, new Error(started.complaint()))
    const running = await readRunning(folder).catch(() => undefined)
    if (!running && started?.status() !== null) started = startNodeAgent(options)
    const line = running?.control && (await hear(running.control, onNews).catch(() => undefined))
    if (!line) continue
    if (!isNewer(manifest.version, line.lastNews().version)) {
      if (options.stays) await line.ask('stay').catch(() => {})
      return line
    }
    await line.ask('end').catch(() => {})
    await line.closed
  }
  throw dataFolderFailure(folder, new Error('its background process does not answer'))
}

/** @returns undefined if the node agent exits before sending its first update */
async function hear(address: string, onNews: (news: AgentUpdate) => void) {
  const heard = toldState<AgentUpdate | undefined>(undefined)
  const line = await callAt<AgentCommands, AgentUpdate>(address, news => {
    heard.set(news)
    onNews(news)
  })
  await Promise.race([heard.changed(undefined, undefined), line.closed])
  const first = heard.state()
  return first && { ...line, lastNews: () => heard.state() ?? first }
}

function startNodeAgent({ dataDir, keeper, onBegun }: AgentFollowOptions) {
  const child = spawnApart([...childCommand('keeper', import.meta.dirname), resolve(dataDir), keeper])
  let complaint = ''
  const stderr = child.stderr as Socket
  stderr.unref().on('data', text => {
    complaint += text
  })
  child.unref()
  onBegun?.()
  child.on('error', error => {
    complaint = error.message
  })
  return { status: () => (child.signalCode ? 0 : child.exitCode), complaint: () => complaint.trim() }
}

/** @throws Refusal `COMPUTERS_REFUSED` if the venue's computers do not form the cluster */
export function requireNodeAgent(nodeAgent: NodeAgent | undefined): NodeAgent {
  if (!nodeAgent) throw refused('not-shared')
  return nodeAgent
}
