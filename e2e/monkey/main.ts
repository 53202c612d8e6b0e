import { parseArgs } from 'node:util'
import { launchLightBrowser } from '../drivers/browser-host'
import { type Evening, monkeyEvening } from './evening'
import { buildWith, faults, type InjectedBug } from './faults'
import { pressesOf } from './press'

const usage = `npm run restless -- [flags]
Walks through the counter with keys drawn by chance, and says which rule they break, with the fewest keys that show it.
  --minutes N   how long (10)
  --seed N      the same keys again
  --tills 1|2   at how many tills (2)
  --keys "…"    these presses instead, as it prints them; --show NAME says where (The Salt Road)
  --fault NAME  with a fault put back that it must find, or all of them: ${Object.keys(faults).join(', ')}
`
const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    seed: { type: 'string', default: String(Date.now() % 1_000_000) },
    tills: { type: 'string', default: '2' },
    show: { type: 'string', default: 'The Salt Road' },
    keys: { type: 'string' },
    fault: { type: 'string' },
    help: { type: 'boolean', default: false },
  },
})
const say = (line: string) => process.stderr.write(`${line}\n`)
const tell = (line: string) => process.stdout.write(`${line}\n`)
const seed = Number(values.seed)

async function evening(faulty?: { fault: InjectedBug; hostScript: string }): Promise<Evening> {
  const browser = await launchLightBrowser()
  try {
    return await monkeyEvening({
      browser,
      seed,
      lastsMs: Number(values.minutes) * 60_000,
      tills: values.tills === '1' ? 1 : 2,
      kills: true,
      ...faulty,
      only: values.keys === undefined ? undefined : { show: values.show, presses: pressesOf(values.keys) },
      say,
    })
  } finally {
    await browser.close()
  }
}

function tellOf({ walks, presses, found, once }: Evening) {
  tell(`seed ${seed}: ${walks} walks, ${presses} presses`)
  for (const { rule, how, words } of once) tell(`seen once, not again: ${rule}: ${how}\n  ${words}`)
  if (found) tell(`${found.rule} is broken: ${found.how}\n  ${found.words}`)
}

if (values.help) tell(usage)
else if (values.fault === undefined) {
  const done = await evening()
  tellOf(done)
  process.exitCode = done.found ? 1 : 0
} else if (values.fault !== 'all' && !Object.hasOwn(faults, values.fault)) {
  say(`There is no fault named ${values.fault}.\n${usage}`)
  process.exitCode = 2
} else {
  for (const [name, fault] of Object.entries(faults)) {
    if (values.fault !== 'all' && values.fault !== name) continue
    tell(`${name}: ${fault.tells}`)
    const built = await buildWith(fault)
    const done = await evening({ fault, hostScript: built.hostScript }).finally(built.remove)
    tellOf(done)
    if (!fault.foundAs.test(done.found?.how ?? '')) process.exitCode = 1
  }
}
