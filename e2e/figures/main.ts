import { parseArgs } from 'node:util'
import { CommandFailure } from '../../electron/hosts/cli/command'
import { harnessHelp, harnessOptions, type Measurements, measure } from '../../electron/tools/bench/harness'
import { measurePriceKey } from './price-key'
import { prepareReports } from './reports'
import { measureRest } from './rest'
import { measureStart } from './start'

/** `npm run figures` measures the built application's screens. The core's measurements are in `cli bench`. */
const figures: Measurements = {
  start: {
    summary: 'from the start of the demo in Electron to the sign-in',
    runs: 5,
    prepare: async setting => () => measureStart(setting),
  },
  'price-key': {
    summary: 'from a price key to the ticket on the screen, in Electron',
    runs: 1,
    prepare: async setting => () => measurePriceKey(setting),
  },
  rest: {
    summary: 'the memory and CPU time of the demo at rest, in Electron',
    runs: 1,
    prepare: async setting => () => measureRest(setting),
  },
  reports: {
    summary: 'every report view in Chromium, with 142,000 orders',
    runs: 5,
    prepare: prepareReports,
  },
}

const io = {
  out: (line: string) => void process.stdout.write(`${line}\n`),
  err: (line: string) => void process.stderr.write(`${line}\n`),
}
const given = parseArgs({
  allowPositionals: true,
  options: { ...harnessOptions, json: { type: 'boolean' }, help: { type: 'boolean' } },
})
try {
  if (given.values.help) io.out(harnessHelp(figures))
  else await measure('figures', figures, { ...given, io, signal: new AbortController().signal })
} catch (error) {
  if (!(error instanceof CommandFailure)) throw error
  io.err(error.message)
  process.exitCode = error.exitStatus
}
