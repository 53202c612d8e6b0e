import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import type { Figure, Setting } from '../../electron/tools/bench/harness'
import { atCounter } from './at-counter'

/** Long enough for the reporting process to end, which it does after five idle minutes. */
const settleMs = 340_000
const restMs = 60_000
/** Linux counts processor time in hundredths of a second. */
const tickMs = 10

/** Each part of the application is identified by its command line. The first match wins. */
const parts = [
  ['three etcd nodes', /--listen-client-urls/],
  ['their supervisor', /supervisor\.js/],
  ['the reporting copy', /warehouse\.js/],
  ['the window, with Chromium’s other processes', /--type=/],
  ['the till', /./],
] as const

interface Cost {
  pid: number
  part: string | undefined
  /** The proportional set size, so that memory shared between processes is counted only once in the total. */
  mebibytes: number
  processorMs: number
}

/** Leaves the counter open in Electron, and totals what all processes use in a minute. Requires Linux's /proc. */
export function measureRest({ checkout, say }: Setting): Promise<Figure[]> {
  return atCounter(checkout, async (_counter, pid) => {
    say(`resting for ${(settleMs + restMs) / 1_000} s`)
    await pause(settleMs)
    const before = new Map(familyOf(pid).map(processId => [processId, costOf(processId).processorMs]))
    await pause(restMs)
    const costs = familyOf(pid).map(costOf)
    const share = (cost: Cost) => ((cost.processorMs - (before.get(cost.pid) ?? 0)) / restMs) * 100
    const rows = (what: string, unit: string, of: (cost: Cost) => number): Figure[] => {
      const row = (name: string, some: Cost[]) => {
        const seen = some.reduce((sum, cost) => sum + of(cost), 0)
        return { what: name, seen, unit }
      }
      const ofPart = (name: string) => costs.filter(({ part }) => part === name)
      return [row(what, costs), ...parts.map(([name]) => row(`${what}: ${name}`, ofPart(name)))]
    }
    return [
      { what: 'processes', seen: costs.length, unit: '' },
      ...rows('memory (PSS)', 'MiB', cost => cost.mebibytes),
      ...rows('share of a core', '%', share),
    ]
  })
}

const told = (pid: number, file: string) => readFileSync(`/proc/${pid}/${file}`, 'utf8')

/** The process and all its descendants. */
function familyOf(pid: number): number[] {
  const children = readdirSync(`/proc/${pid}/task`).flatMap(
    thread => told(pid, `task/${thread}/children`).match(/\d+/g) ?? [],
  )
  return [pid, ...children.map(Number).flatMap(familyOf)]
}

function costOf(pid: number): Cost {
  const command = told(pid, 'cmdline')
  // Reads the user and system times from the fields after the name. The next two fields give the times of exited
  // children.
  const ticks = told(pid, 'stat')
    .replace(/^.*\) /s, '')
    .split(' ')
    .slice(11, 15)
  return {
    pid,
    part: parts.find(([, known]) => known.test(command))?.[0],
    mebibytes: Number(/^Pss:\s+(\d+)/m.exec(told(pid, 'smaps_rollup'))?.[1] ?? 0) / 1_024,
    processorMs: ticks.reduce((sum, tick) => sum + Number(tick), 0) * tickMs,
  }
}
