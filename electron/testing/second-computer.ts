import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { hostname } from 'node:os'

const run = (command: string) => {
  const [program = '', ...rest] = command.split(' ')
  execFileSync(program, rest, { stdio: 'pipe' })
}

/** Whether this process may create network namespaces, which needs root on Linux. */
export function mayMakeNetworks(): boolean {
  const name = `ticketcd-try-${process.pid}`
  try {
    run(`ip netns add ${name}`)
    run(`ip netns delete ${name}`)
    return true
  } catch {
    return false
  }
}

/** Another computer with a cable to this one, as far as programs can tell: a network namespace. */
export function secondComputer() {
  const name = `ticketcd-${process.pid}`
  const [cable, farEnd] = [`tk${process.pid}a`, `tk${process.pid}b`]
  const network = `10.213.${process.pid % 250}`
  run(`ip netns add ${name}`)
  run(`ip link add ${cable} type veth peer name ${farEnd} netns ${name}`)
  run(`ip address add ${network}.1/29 dev ${cable}`)
  run(`ip link set ${cable} up`)
  run(`ip -n ${name} address add ${network}.2/29 dev ${farEnd}`)
  for (const each of ['lo', farEnd]) run(`ip -n ${name} link set ${each} up`)
  // Programs in the namespace read this folder's hosts file instead of /etc/hosts.
  const names = `/etc/netns/${name}`
  mkdirSync(names, { recursive: true })
  writeFileSync(`${names}/hosts`, `127.0.0.1 localhost\n${network}.3 ${hostname()}\n`)
  return {
    /** This computer's address, as seen from the second computer. */
    address: `${network}.1`,
    /** The command prefix that runs a program on the second computer. */
    within: ['ip', 'netns', 'exec', name],
    cut: () => run(`ip link set ${cable} down`),
    mend: () => run(`ip link set ${cable} up`),
    /** While `work` lasts the cable carries no more than a modem. */
    async whileSlow(work: () => Promise<unknown>) {
      run(`tc qdisc add dev ${cable} root tbf rate 256kbit burst 8kb latency 1s`)
      await work()
      run(`tc qdisc delete dev ${cable} root`)
    },
    /** `readdress` replaces this computer's address with `newAddress`, which its name resolves to. */
    newAddress: `${network}.3`,
    readdress() {
      run(`ip address delete ${network}.1/29 dev ${cable}`)
      run(`ip address add ${network}.3/29 dev ${cable}`)
    },
    [Symbol.dispose]() {
      rmSync(names, { recursive: true })
      run(`ip link delete ${cable}`)
      run(`ip netns delete ${name}`)
    },
  }
}
