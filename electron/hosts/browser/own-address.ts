import { keptIn } from '../../cluster/data-folder'
import { type BrowserHost, type BrowserHostOptions, PortTaken, startBrowserHost } from '.'

type OwnAddressOptions = Omit<BrowserHostOptions, 'port' | 'token'>

/**
 * Starts the host at the address last used by this data folder, so that open pages can reconnect and the browser keeps
 * its per-port settings, such as the theme.
 *
 * @param port the port to listen on; 0 reuses the last port if possible, and otherwise picks a free one
 * @throws PortTaken
 */
export async function startAtOwnAddress(
  dataDir: string,
  port: number,
  options: OwnAddressOptions,
): Promise<BrowserHost> {
  const kept = keptIn(dataDir).browserHost
  const last = await kept.read()
  const host = await startAt(port, last, options)
  const { port: usedPort, searchParams } = new URL(host.address)
  const used = { port: Number(usedPort), token: searchParams.get('token') ?? '' }
  if (used.port !== last?.port || used.token !== last.token) await kept.write(used)
  return host
}

async function startAt(
  port: number,
  last: { port: number; token?: string | undefined } | undefined,
  options: OwnAddressOptions,
): Promise<BrowserHost> {
  if (!last || (port !== 0 && port !== last.port)) return startBrowserHost({ ...options, port })
  try {
    return await startBrowserHost({ ...options, port: last.port, token: last.token })
  } catch (error) {
    if (port !== 0 || !(error instanceof PortTaken)) throw error
    // Use a new token too, because a reloaded page might have sent the old token to the program that now has the port.
    return startBrowserHost({ ...options, port: 0 })
  }
}
