import { execFileSync, spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import type { Socket } from 'node:net'

const ip = (words: string, ...more: string[]) =>
  execFileSync('ip', [...words.split(' '), ...more], { encoding: 'utf8', stdio: 'pipe' })

/** Whether this process is allowed to create network namespaces, which requires root on Linux. */
export function mayMakeNetworks(): boolean {
  const name = `ticketcd-try-${process.pid}`
  try {
    ip(`netns add ${name}`)
    ip(`netns delete ${name}`)
    return true
  } catch {
    return false
  }
}

/** Programs in a namespace read this folder's files instead of those in /etc. */
const etcOf = (name: string) => `/etc/netns/${name}`

/** A simulated network switch. The switch and each computer are network namespaces, so no packets reach the host's network. */
export class Network implements Disposable {
  readonly name = `ticketcd-${randomBytes(4).toString('hex')}`
  readonly #plugs: Plug[] = []
  #leases = 0

  constructor() {
    ip(`netns add ${this.name}`)
    ip(`-n ${this.name} link add name switch up type bridge`)
  }

  /** An address that has not been used recently. */
  lease = (): string => `10.77.0.${1 + (this.#leases++ % 250)}`

  plug(): Plug {
    const plug = new Plug(this, `port${this.#plugs.length}`)
    this.#plugs.push(plug)
    return plug
  }

  [Symbol.dispose](): void {
    for (const plug of this.#plugs) plug.killAll()
    for (const { name } of [...this.#plugs, this]) {
      ip(`netns delete ${name}`)
      rmSync(etcOf(name), { recursive: true, force: true })
    }
  }
}

const handsOverSocket =
  "const s = net.connect(process.argv[1], '127.0.0.1', () => process.send('', s, () => process.disconnect()))"

/** One computer's connection to the network, with the faults that can be injected into it. */
export class Plug {
  readonly name: string
  address = ''

  constructor(
    private readonly network: Network,
    private readonly port: string,
  ) {
    this.name = `${network.name}-${port}`
    ip(`netns add ${this.name}`)
    ip(`-n ${network.name} link add name ${port} up master switch type veth peer name lan netns ${this.name}`)
    // Without an IPv6 address, the system generates no traffic of its own.
    ip(`-n ${this.name} link set lan addrgenmode none`)
    for (const device of ['lo', 'lan']) ip(`-n ${this.name} link set ${device} up`)
    this.readdress()
  }

  readdress(address = this.network.lease()): void {
    this.address = address
    ip(`-n ${this.name} address flush dev lan`)
    ip(`-n ${this.name} address add ${address}/24 broadcast + dev lan`)
  }

  /** Makes `host` resolve to this address for programs started on this computer from now on. */
  resolve(host: string, address: string): void {
    mkdirSync(etcOf(this.name), { recursive: true })
    writeFileSync(`${etcOf(this.name)}/hosts`, `127.0.0.1 localhost\n${address} ${host}\n`)
  }

  /** The protocol of each socket that listens on more than loopback. */
  openPorts = (): string[] =>
    ip(`netns exec ${this.name} ss -H -l -n -t -u`, 'not src 127.0.0.0/8').match(/^\w+/gm) ?? []

  cut = () => void ip(`-n ${this.network.name} link set ${this.port} down`)
  mend = () => void ip(`-n ${this.network.name} link set ${this.port} up`)

  /** Simulates a firewall that blocks only outgoing connections. No other connections use ports in this range. */
  barCalls(): void {
    ip(`netns exec ${this.name} sh -c`, 'echo 61000 65000 > /proc/sys/net/ipv4/ip_local_port_range')
    ip(`-n ${this.name} rule add to 10.77.0.0/24 ipproto tcp sport 61000-65000 prohibit`)
  }

  /** Drops this proportion of packets in each direction. @returns a function that ends the fault */
  lose(share: number): () => void {
    // Use classic BPF, because many kernels lack netem. The filter passes a packet if a random number is above the
    // threshold.
    const filter = `4,32 0 0 4294963256,37 0 1 ${Math.round(share * 2 ** 32)},6 0 0 0,6 0 0 2`
    const ends = Object.entries({ [this.name]: 'lan', [this.network.name]: this.port })
    for (const [space, device] of ends) {
      ip(`netns exec ${space} tc qdisc add dev ${device} clsact`)
      ip(`netns exec ${space} tc filter add dev ${device} ingress bpf da bytecode`, filter)
    }
    return () => {
      for (const [space, device] of ends) ip(`netns exec ${space} tc qdisc delete dev ${device} clsact`)
    }
  }

  /** Makes packets queue for up to half a second. @returns a function that ends the fault */
  delay(): () => void {
    ip(`netns exec ${this.name} tc qdisc add dev lan root tbf rate 1mbit burst 8kb latency 500ms`)
    return () => void ip(`netns exec ${this.name} tc qdisc delete dev lan root`)
  }

  /** The processes started on this computer. */
  pids = (): number[] => ip(`netns pids ${this.name}`).split('\n').filter(Boolean).map(Number)

  signal(signal: NodeJS.Signals): void {
    for (const pid of this.pids())
      try {
        process.kill(pid, signal)
      } catch {
        // The process has exited since it was listed.
      }
  }

  /** Suspends all processes before killing them, so that none can react to another's death. */
  killAll(): void {
    this.signal('SIGSTOP')
    while (this.pids().length > 0) this.signal('SIGKILL')
  }

  /** A connection to a port on this computer's loopback. */
  connect(port: string): Promise<Socket> {
    const command = ['netns', 'exec', this.name, process.execPath, '-e', handsOverSocket, port]
    return new Promise((resolve, reject) =>
      spawn('ip', command, { stdio: ['ignore', 'ignore', 'ignore', 'ipc'] })
        .once('message', (_, socket) => resolve(socket as Socket))
        .once('close', () => reject(new Error(`Nobody listens at port ${port}.`))),
    )
  }
}
