import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { renameSync, writeFileSync } from 'node:fs'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { newId } from '#shared/base/ids'
import type { TerminalStatus } from '#shared/base/system-contract'
import type { Topology } from '#shared/computers/topology'
import type { TerminalClient } from '#shared/contract/index'
import { readAccess } from '../../../cluster/data-folder'
import { byItself } from '../../../cluster/node-agent/at-boot'
import { readRecord } from '../../../cluster/node-agent/record'
import { inBuild } from '../built'
import { cash, seats, standing } from '../terminal'
import { smallVenue } from '../venue'
import { openWindow } from '../window'
import type { Plug } from './network'
import { until } from './until'

export const admin = { username: 'ines', password: 'a long password' }

/** A simulated computer with its own name, disk and network cable. It runs the built application headless. */
export class Computer {
  /** The orders that this computer's till has confirmed. */
  readonly sold: string[] = []
  /** The installed release. */
  script = inBuild('main', 'command.js')
  discovery: 'on' | 'off' = 'on'
  /** Extra environment variables for the programs that start from now on. */
  env: Record<string, string> = {}
  #running: { child: ChildProcess; url: string; page?: Promise<TerminalClient> | undefined } | undefined

  constructor(
    readonly name: string,
    readonly dataDir: string,
    readonly plug: Plug,
  ) {}

  get isOn(): boolean {
    return this.#running !== undefined
  }

  #spawn = (words: string[]) => this.#run(this.script, ...words, '--data-dir', this.dataDir)

  #run(...words: string[]) {
    const named = ['unshare', '--uts', 'sh', '-c', 'hostname "$0" && exec "$@"', this.name]
    const env = { ...process.env, TICKETCD_DISCOVERY: this.discovery, ...this.env }
    return spawn('ip', ['netns', 'exec', this.plug.name, ...named, process.execPath, ...words], { env })
  }

  /** @returns the command's `--json` line. @throws the command's output if it exits with a non-zero status */
  command = <Line>(...words: string[]): Promise<Line> => this.commandGiven('', ...words)

  /** Like `command`, with this text on its standard input. */
  async commandGiven<Line>(input: string, ...words: string[]): Promise<Line> {
    const child = this.#spawn([...words, '--json'])
    child.stdin.on('error', () => {}).end(input)
    const [out, said, [code]] = await Promise.all([
      text(child.stdout),
      text(child.stderr),
      once(child, 'exit'),
    ])
    if (code !== 0)
      throw new Error(`${this.name}: ${words[0]} exits with ${code}. ${said}${out.slice(-2_000)}`)
    return JSON.parse(out.trim().split('\n').at(-1) ?? '')
  }

  async invite(...flags: string[]): Promise<string> {
    return (await this.command<{ code: string }>('invite', ...flags)).code
  }

  async switchOn(...flags: string[]): Promise<void> {
    this.plug.mend()
    const child = this.#spawn(['--headless', ...flags])
    const said = text(child.stderr)
    const { value } = await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next()
    if (!value) throw new Error(`${this.name} does not start. ${await said}`)
    this.#running = { child, url: JSON.parse(value).url }
  }

  async shutDown(): Promise<void> {
    const child = this.#running?.child
    this.#running = undefined
    if (child?.kill('SIGTERM')) await once(child, 'exit')
    this.cutPower()
  }

  cutPower(): void {
    this.#running = undefined
    this.plug.cut()
    this.plug.killAll()
  }

  /** The computer's page, which reconnects after the till restarts. */
  async page(): Promise<TerminalClient> {
    const running = this.#running
    if (!running) throw new Error(`${this.name} is off.`)
    const forget = () => {
      running.page = undefined
    }
    running.page ??= this.plug
      .connect(new URL(running.url).port)
      .then(async socket => (await openWindow(running.url, socket.once('close', forget))).terminal)
    running.page.catch(forget)
    return running.page
  }

  async asAdmin<T>(act: (page: TerminalClient) => Promise<T>): Promise<T> {
    const page = await this.page()
    return act(page).catch(async (error: { code?: string }) => {
      if (error.code !== 'NOT_SIGNED_IN') throw error
      await page.session.signIn(admin)
      return act(page)
    })
  }

  /** The venue's topology, as reported to this computer's screens. */
  async topology(): Promise<Topology> {
    for await (const topology of await (await this.page()).standstill.topology()) return topology
    throw new Error('The feed has ended.')
  }

  async status(): Promise<TerminalStatus> {
    for await (const { value } of await (await this.page()).system.status({})) return value
    throw new Error('The feed has ended.')
  }

  secondCluster = async () => (await this.status()).secondCluster

  hearsSecondCluster = () => until(`${this.name} hears a second cluster`, this.secondCluster)

  sees(what: string, isSo: (topology: Topology) => unknown): Promise<Topology> {
    return until(`${this.name} sees ${what}`, async () => {
      const topology = await this.topology()
      if (!isSo(topology)) throw new Error(JSON.stringify(topology).replace(/"[\da-f]{64}"/g, '…'))
      return topology
    })
  }

  async id(): Promise<string> {
    return (await this.topology()).computers.find(({ isThis }) => isThis)?.id ?? ''
  }

  /**
   * Starts a sale of a standing place or the given seat. @returns a function that makes one attempt; call it again to
   * retry, as a page would
   */
  beginSale(seat?: number): () => Promise<string> {
    const expectedMinor = smallVenue[seat === undefined ? 'floor' : 'hall'].adultMinor
    const sale = {
      wanted: seat === undefined ? standing(1) : seats(seat),
      expectedMinor,
      payments: cash(expectedMinor),
    }
    let orderId = newId()
    return async () => {
      await this.asAdmin(page => page.selling.sellAtOnce({ ...sale, orderId })).catch(error => {
        if (error.code === 'ORDER_ABANDONED') orderId = newId()
        throw error
      })
      this.sold.push(orderId)
      return orderId
    }
  }

  sell = (seat?: number): Promise<string> => until(`${this.name} sells`, this.beginSale(seat))

  /** Restarts a node as *Reclaim space* does. Triggering the real task would need gigabytes of data. */
  async restartNodeOf(other: Computer): Promise<void> {
    const script = join(import.meta.dirname, 'restart-node.ts')
    const child = this.#run('--import', 'tsx', script, this.dataDir, await other.id())
    const [said, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')])
    if (code !== 0) throw new Error(said)
  }

  async inNodeAgentsFolder(name: string): Promise<string> {
    return join(this.dataDir, (await readAccess(this.dataDir))?.keeper ?? '', name)
  }

  /** The generation stored on this computer's disk. */
  async generation() {
    return (await readRecord(await this.inNodeAgentsFolder('')))?.roll.generation
  }

  /** Starts the programs that the system runs at boot, before anyone logs in. */
  async boot(): Promise<void> {
    this.plug.mend()
    const { keeper = '' } = (await readAccess(this.dataDir)) ?? {}
    this.#run(inBuild('main', 'keeper.js'), this.dataDir, keeper, byItself)
  }

  async wipeNode(): Promise<void> {
    await rm(await this.inNodeAgentsFolder('etcd'), { recursive: true })
  }

  /**
   * Makes the clock this much fast, at once. It affects only programs that started after the first call, and neither etcd
   * nor the validation of certificates.
   */
  setClock(errorMs: number): void {
    const file = `${this.dataDir}.clock`
    writeFileSync(`${file}.new`, String(errorMs))
    renameSync(`${file}.new`, file)
    const NODE_OPTIONS = `--import=${new URL('clock.mjs', import.meta.url)}`
    this.env = { ...this.env, NODE_OPTIONS, TICKETCD_TEST_CLOCK: file }
  }

  /** Makes a switched-off computer appear to have been off for this long. */
  async stayOffFor(hours: number): Promise<void> {
    const path = await this.inNodeAgentsFolder('house.json')
    const record = JSON.parse(await readFile(path, 'utf8'))
    record.lastRun.at -= hours * 3_600_000
    await writeFile(path, JSON.stringify(record))
  }
}
