import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'

/** A web proxy that counts requests and forwards nothing. */
export interface WebProxy extends AsyncDisposable {
  readonly asked: number
  /** The environment variables, in every spelling, that point programs at this proxy. */
  readonly environment: Readonly<Record<string, string>>
}

const spellings = ['http_proxy', 'https_proxy', 'grpc_proxy', 'all_proxy']
/** The variables that could exempt this computer from the proxy. */
const exceptions = ['no_proxy', 'no_grpc_proxy']

export async function startWebProxy(): Promise<WebProxy> {
  let asked = 0
  const server = createServer(socket => {
    asked += 1
    socket.on('error', () => {}).destroy()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const inBothCases = (names: readonly string[], value: string) =>
    names.flatMap(name => [name, name.toUpperCase()].map(spelling => [spelling, value]))
  return {
    get asked() {
      return asked
    },
    environment: Object.fromEntries([
      ...inBothCases(spellings, address),
      ...inBothCases(exceptions, ''),
      // Newer versions of Node use the proxy variables only with this setting.
      ['NODE_USE_ENV_PROXY', '1'],
    ]),
    async [Symbol.asyncDispose]() {
      server.close()
    },
  }
}
