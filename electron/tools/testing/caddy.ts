import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { connect } from 'node:tls'
import { drawPorts } from '../../cluster/etcd/local/ports'

const program = process.env.CADDY_BIN ?? '/usr/bin/caddy'

/** The reason Caddy cannot run here, or undefined if it can. */
export const withoutCaddy = existsSync(program)
  ? undefined
  : 'needs the Debian package caddy, or its path in CADDY_BIN'

export interface Caddy extends AsyncDisposable {
  /** Such as `https://127.0.0.1:20443`. */
  url: string
  /** The root certificate (PEM) that a client must trust. */
  ca: string
}

/**
 * Starts a real Caddy on loopback, as an HTTPS proxy with its own certificate authority. It has no admin endpoint,
 * installs no certificate on this computer, and contacts nothing but `upstream`.
 * @param upstream such as `http://127.0.0.1:8470`
 * @param proxyOptions Caddyfile lines for the `reverse_proxy` block
 */
export async function startCaddy(upstream: string, proxyOptions = ''): Promise<Caddy> {
  const folder = await mkdtemp(join(tmpdir(), 'caddy-'))
  const [port] = await drawPorts(1)
  const url = `https://127.0.0.1:${port}`
  await writeFile(
    join(folder, 'Caddyfile'),
    `{
      admin off
      skip_install_trust
      auto_https disable_redirects
      ocsp_stapling off
      servers {
        protocols h1 h2
      }
    }
    ${url} {
      bind 127.0.0.1
      tls internal
      reverse_proxy ${upstream} {
        ${proxyOptions}
      }
    }`,
  )
  const env = { HOME: folder, XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder }
  const child = spawn(program, ['run'], { cwd: folder, env, stdio: ['ignore', 'ignore', 'pipe'] })
  const ended = once(child, 'close')
  const stop = async () => {
    child.kill('SIGKILL')
    await ended
    await rm(folder, { recursive: true, force: true })
  }
  let log = ''
  child.stderr.on('data', text => {
    log = (log + text).slice(-2_000)
  })
  // Caddy listens before it has issued its certificate, so only a handshake shows that it is ready.
  for (const deadline = performance.now() + 60_000; ; await delay(50))
    try {
      const ca = await readFile(join(folder, 'caddy/pki/authorities/local/root.crt'), 'utf8')
      const socket = connect({ host: '127.0.0.1', port, ca })
      await once(socket, 'secureConnect').finally(() => socket.destroy())
      return { url, ca, [Symbol.asyncDispose]: stop }
    } catch (cause) {
      if (child.exitCode === null && performance.now() < deadline) continue
      await stop()
      throw new Error(`Caddy did not start:\n${log}`, { cause })
    }
}
