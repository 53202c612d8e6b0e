import { startFaultProxy } from '../../electron/tools/testing/fault-proxy'
import { connectTo } from './cluster'

/** A connection to the cluster that the test can break, and a direct connection for reading keys. */
export async function brokenLine([endpoint = '', ...others]: string[]) {
  const proxy = await startFaultProxy(endpoint)
  const keys = connectTo([endpoint, ...others])
  return {
    proxy,
    keys,
    async [Symbol.asyncDispose]() {
      keys.close()
      await proxy.close()
    },
  }
}
