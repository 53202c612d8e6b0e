/**
 * The process between the application and its etcd nodes. It starts the nodes, restarts them when they die, and stops
 * them when its stdin closes. The operating system closes stdin no matter how the application exits. This module imports
 * very little, so that it starts in a few tens of milliseconds.
 */
import { type ChildProcess, type StdioOptions, spawn } from 'node:child_process'
import { closeSync, openSync } from 'node:fs'
import { get } from 'node:http'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { writeWhole } from '../../../platform/files/write-whole'
import { platform } from '../../../platform/os'
import { rm } from '../../../platform/os/file-system'
import { identify, kill, type ProcessIdentity } from '../../../platform/os/processes'
import { readLogEnd } from './log-end'
import { nodeStderrPath } from './node-log'
import type {
  NodeEvent,
  NodePlan,
  ProcessRecord,
  SupervisorOrder,
  SupervisorPlan,
} from './supervisor-protocol'
import { dataOf, type NodeNote } from './who-starts'

const firstBackoffMs = 250
const lastBackoffMs = 15_000
/** A node that ran for this long is considered healthy, and its backoff is reset. */
const healthyAfterMs = 30_000
/**
 * How long nodes get to exit before they are killed. It is safe to kill etcd at any moment, and it closes its files
 * within milliseconds of being asked to stop. If left alone, it would then waste seconds waiting for peers that are also
 * shutting down.
 */
const politeMs = 500

/** How long to wait for a node to respond before starting the next one. */
const answerMs = 1_000
const askAgainMs = 5

interface RunningNode {
  child: ChildProcess
  identity: ProcessIdentity | undefined
}

let ending = false
const running = new Map<string, RunningNode>()
/** The latest plan for each node. A new plan may arrive while the node is still exiting or waiting to restart. */
const plans = new Map<string, NodePlan>()
/** The restart timer of each dead node. */
const restarts = new Map<string, NodeJS.Timeout>()
/** The nodes that were stopped on purpose. */
const stopped = new Set<string>()
/** The minimum that each node's data must contain. */
const notes = new Map<string, NodeNote>()
let recorded = Promise.resolve()

function tell(event: NodeEvent): void {
  process.stdout.write(`${JSON.stringify(event)}\n`)
}

async function startAll(plan: SupervisorPlan): Promise<void> {
  for (const node of plan.nodes) {
    if (ending) return
    start(plan, node, firstBackoffMs)
    if (node.answersAt) await untilAnswers(node.answersAt)
  }
}

/** Resolves when the URL responds, or after a timeout so that the next node starts anyway. */
async function untilAnswers(url: string): Promise<void> {
  const deadline = performance.now() + answerMs
  while (!ending && performance.now() < deadline && !(await answers(url))) await delay(askAgainMs)
}

function answers(url: string): Promise<boolean> {
  return new Promise(resolve => {
    const request = get(url, { timeout: answerMs, agent: false }, response => {
      response.resume()
      resolve(true)
    })
    request.once('timeout', () => request.destroy())
    request.once('error', () => resolve(false))
  })
}

/**
 * Starts a node, and restarts it `backoffMs` after it dies, doubling the wait each time. A node that has lost data stays
 * down, because it would still vote even though it lacks entries that it acknowledged.
 */
function start(plan: SupervisorPlan, node: NodePlan, backoffMs: number): void {
  const startedAt = performance.now()
  let over = false
  const ended = (exitCode: number | null, signal: string | null, problem?: string) => {
    if (over) return
    over = true
    running.delete(node.name)
    if (ending) return
    const exited = { type: 'exited', name: node.name, exitCode, signal, ...(problem && { problem }) } as const
    if (stopped.has(node.name)) return tell(exited)
    const restartInMs = performance.now() - startedAt > healthyAfterMs ? firstBackoffMs : backoffMs
    tell({ ...exited, restartInMs })
    const again = () => {
      restarts.delete(node.name)
      start(plan, plans.get(node.name) ?? node, Math.min(restartInMs * 2, lastBackoffMs))
    }
    restarts.set(node.name, setTimeout(again, restartInMs))
  }

  try {
    const known = notes.get(node.name) ?? node.note
    if (known && dataOf(readLogEnd(node.dataPath), known) !== 'whole') {
      tell({ type: 'data-lost', name: node.name })
      return
    }
    const child = spawnNode(node)
    child.once('error', error => ended(null, null, error.message))
    child.once('exit', (code, signal) => ended(code, signal))
    if (child.pid !== undefined) note(plan, node.name, child, child.pid)
  } catch (error) {
    // Starting can fail if, for example, the disk is full or the data folder has been removed.
    ended(null, null, String(error))
  }
}

/** Handles the `start` order. A node that is already running is left alone. */
function startAgain(plan: SupervisorPlan, node: NodePlan): void {
  plans.set(node.name, node)
  stopped.delete(node.name)
  notes.delete(node.name)
  if (!running.has(node.name) && !restarts.has(node.name)) start(plan, node, firstBackoffMs)
}

/** Kills the node immediately. A graceful stop would transfer leadership first, and so would not simulate a real failure. */
function stop(name: string): void {
  stopped.add(name)
  clearTimeout(restarts.get(name))
  restarts.delete(name)
  running.get(name)?.child.kill('SIGKILL')
}

function spawnNode(node: NodePlan): ChildProcess {
  const stderr = openSync(nodeStderrPath(node.folder), 'w')
  try {
    const stdio: StdioOptions = ['ignore', 'ignore', stderr]
    return spawn(node.command, node.arguments, {
      stdio,
      cwd: node.folder,
      env: environment(),
      windowsHide: true,
    })
  } finally {
    closeSync(stderr)
  }
}

function note(plan: SupervisorPlan, name: string, child: ChildProcess, pid: number): void {
  const entry: RunningNode = { child, identity: undefined }
  running.set(name, entry)
  tell({ type: 'started', name, pid })
  recorded = recorded
    .then(async () => {
      entry.identity = await identify(pid)
      await record(plan)
    })
    .catch((error: unknown) => {
      process.stderr.write(`The record of running nodes could not be written: ${error}\n`)
    })
}

/** etcd treats ETCD_… variables as flags, and refuses to start if one conflicts with its command line. */
function environment(): NodeJS.ProcessEnv {
  return Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/^(ETCD_|ELECTRON_RUN_AS_NODE$)/.test(name)),
  )
}

async function record(plan: SupervisorPlan): Promise<void> {
  const supervisor = await identify(process.pid)
  if (supervisor === undefined) return
  const nodes = [...running.values()].flatMap(node => node.identity ?? [])
  const content: ProcessRecord = { owner: plan.owner, supervisor, nodes }
  await writeWhole(plan.recordPath, JSON.stringify(content))
}

async function end(plan: SupervisorPlan): Promise<void> {
  ending = true
  for (const timer of restarts.values()) clearTimeout(timer)
  const children = [...running.values()].map(node => node.child)
  const gone = children.map(child => new Promise(resolve => child.once('close', resolve)))
  for (const { pid } of children) {
    if (pid === undefined) continue
    kill(pid, 'SIGTERM')
    platform.processes.resume(pid)
  }
  const patience = setTimeout(() => {
    for (const child of children) child.kill('SIGKILL')
  }, politeMs)
  await Promise.all([...gone, recorded])
  clearTimeout(patience)
  await rm(plan.recordPath, { force: true })
}

async function main(): Promise<void> {
  // The application may have exited already, so ignore write errors.
  process.stdout.on('error', () => undefined)
  const orders = createInterface({ input: process.stdin })
  for (const signal of ['SIGTERM', 'SIGHUP'] as const) process.on(signal, () => orders.close())
  // Ctrl-C in a terminal signals every process. Leave it to the application to decide what to do.
  process.on('SIGINT', () => undefined)

  let plan: SupervisorPlan | undefined
  for await (const line of orders) {
    const order: SupervisorOrder = JSON.parse(line)
    if (order.order === 'begin') {
      plan = order.plan
      void startAll(plan)
    } else if (order.order === 'stop') stop(order.name)
    else if (order.order === 'note') notes.set(order.name, order.note)
    else if (plan) startAgain(plan, order.node)
  }
  if (plan) await end(plan)
  process.stdin.destroy()
}

await main()
