import { expect, test } from '../fixtures'
import { inSoak, onlyIn } from '../hosts'
import { monkeyEvening } from './evening'

/** The time limit after which no new walk starts. */
const lastsMs = 120_000

for (const { name, seed, tills } of [
  { name: 'the same walks as ever, at one till', seed: 18, tills: 1 as const },
  { name: 'other walks each time, at two tills', seed: Date.now() % 1_000_000, tills: 2 as const },
])
  test(
    `a restless cashier finds no key that does something else than it says: ${name}`,
    onlyIn('browser', 'its windows outlive the tills that it kills', inSoak),
    async ({ engine }) => {
      test.setTimeout(600_000)
      if (!engine) throw new Error('the walks need a browser')
      const said: string[] = []
      const say = (line: string) => void said.push(line)
      const { found, walks } = await monkeyEvening({ browser: engine, seed, lastsMs, tills, say })
      const again = `npm run restless -- --seed ${seed} --tills ${tills}`
      expect(
        found && `${found.rule}: ${found.how}\n${found.words}\n${again}`,
        said.join('\n'),
      ).toBeUndefined()
      expect(walks).toBeGreaterThan(0)
    },
  )
