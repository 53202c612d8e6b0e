/** Runs under Wine. Sends the given hex-encoded bytes to a local print queue, identified by its share name. */
import { platform } from '../../../platform/os'

const [queue, hex = ''] = process.argv.slice(2)
const job = { title: 'Test', bytes: Buffer.from(hex, 'hex') }
await platform.printers.sendRaw(
  `\\\\${process.env.COMPUTERNAME}\\${queue}`,
  job,
  new AbortController().signal,
)
