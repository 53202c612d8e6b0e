import { setTimeout as pause } from 'node:timers/promises'
import { newId } from '#shared/base/ids'
import type { Connection } from '../../../cluster/etcd/model'
import { Running } from '../../../terminal/running'
import type { TestCluster } from '../../testing/cluster'
import { type CabledDoor, openEvening } from './evening'

interface Rush {
  tickets: number
  doors: number
  /** Wraps each door's connection to turn the door into a mutant. */
  wrap?(connection: Connection): Connection
  signal?: AbortSignal
  onProgress?(scansLeft: number): void
}

/** Without this pause, a disconnected door would finish its queue before the cluster is back. */
const betweenScansMs = 20

/** The available faults. Each one is a function that injects the fault and returns a function that heals it. */
function faultsOf({ local, nodes }: TestCluster, doors: readonly CabledDoor[]) {
  const onCables = (third: number, strike: (cable: CabledDoor['cables'][number]) => void) => () => {
    const cables = doors.filter((_, n) => n % 3 === third).flatMap(door => door.cables)
    cables.forEach(strike)
    return () => Promise.all(cables.map(cable => cable.resume()))
  }
  const killing = (victims: typeof nodes) => () => {
    for (const { name } of victims) local.stopNode(name)
    return () => Promise.all(victims.map(({ name }) => local.startNode(name)))
  }
  return [
    onCables(0, cable => cable.dropNextAnswer()),
    onCables(1, cable => cable.stall('requests', 'answers')),
    onCables(2, cable => {
      cable.refuse()
      cable.cut()
    }),
    ...nodes.map(node => killing([node])),
    killing(nodes.slice(1)),
  ]
}

/**
 * The doors scan every ticket twice. Half of the tickets are scanned at two doors simultaneously, and the rest are
 * scanned again later. A fault is injected in every other interval.
 */
export async function rush(cluster: TestCluster, { tickets, doors: count, wrap, signal, onProgress }: Rush) {
  const running = new Running()
  try {
    const { codes, openDoor, check } = await openEvening(cluster, tickets, running)
    const doors: CabledDoor[] = []
    while (doors.length < count) doors.push(await openDoor(`T${10 + doors.length}`, wrap))
    const greens = codes.map((): string[] => [])
    const queue = codes.flatMap((_, n) => [
      n,
      n % 2 ? n : (n + 2 * Math.floor(tickets / 6)) % (tickets + (tickets % 2)),
    ])
    const faults = faultsOf(cluster, doors)
    const inStretch = Math.ceil(queue.length / (2 * faults.length))

    async function work(door: CabledDoor, stretch: number[]) {
      for (let n = stretch.shift(); n !== undefined && !signal?.aborted; n = stretch.shift()) {
        const scanId = newId()
        if ((await door.scan(codes[n] ?? '', { scanId }))?.result === 'admitted') greens[n]?.push(scanId)
        await pause(betweenScansMs)
      }
    }
    for (const strike of faults.flatMap(fault => [undefined, fault])) {
      const mend = strike?.()
      const stretch = queue.splice(0, inStretch)
      await Promise.all(doors.map(door => work(door, stretch)))
      await mend?.()
      onProgress?.(queue.length)
    }
    return { faults: faults.length, ...(await check(doors, greens)) }
  } finally {
    await running.close()
  }
}
