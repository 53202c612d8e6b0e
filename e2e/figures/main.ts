import { loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { measureDrag } from './drag'
import { inWords } from './figure'
import { measureMap } from './map'
import { measurePriceKey } from './price-key'
import { measureRecovery } from './recovery'
import { measureReports } from './reports'
import { measureRest } from './rest'
import { measureSales } from './sales'
import { measureStart } from './start'
import { measureSubscribers } from './subscribers'

/**
 * `npm run figures` measures the built page's performance in a real browser. `map` (the default) measures the seating
 * plan on a recorded feed. `sales` sells at a real till. `drag` drags sections in the hall editor. `subscribers` follows
 * an event through the API. `start`, `price-key` and `rest` measure the demo in Electron. `recovery` restores a backup
 * that is missing a thousand changes. `reports` opens every report view with `--orders` orders.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: 'boolean', default: false },
    sales: { type: 'string', default: '1000' },
    orders: { type: 'string', default: '142000' },
    runs: { type: 'string', default: '5' },
  },
})
const say = (line: string) => process.stderr.write(`${line}\n`)
const [what = 'map'] = positionals
const measures: Record<string, typeof measureMap> = {
  map: measureMap,
  drag: measureDrag,
  sales: () => measureSales(Number(values.sales), say),
  subscribers: measureSubscribers,
  start: () => measureStart(Number(values.runs), say),
  'price-key': measurePriceKey,
  reports: () => measureReports(Number(values.orders), Number(values.runs), say),
  rest: measureRest,
  recovery: measureRecovery,
}
const measure = measures[what]
if (!measure) {
  say(`There are no figures "${what}". Choose one of: ${Object.keys(measures).join(', ')}.`)
  process.exit(2)
}
const figures = await measure(say)
if (values.json) process.stdout.write(`${JSON.stringify(figures)}\n`)
else {
  process.stdout.write(`processes that want a processor, last minute: ${loadavg()[0]?.toFixed(1)}\n`)
  for (const figure of figures) process.stdout.write(`${inWords(figure)}\n`)
}
