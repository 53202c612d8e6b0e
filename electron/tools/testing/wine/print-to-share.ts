/** Runs under Wine. It sends the bytes that it is given in hexadecimal to a queue of this computer, by its share name. */
import { platform } from '../../../platform/os'

const [queue, hex = ''] = process.argv.slice(2)
const job = { title: 'Test', bytes: Buffer.from(hex, 'hex') }
await platform.printers.sendRaw(
  `\\\\${process.env.COMPUTERNAME}\\${queue}`,
  job,
  new AbortController().signal,
)
