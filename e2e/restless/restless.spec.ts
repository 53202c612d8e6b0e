import { expect, test } from '../fixtures'
import { restlessEvening } from './evening'

/** No walk begins later than this, so that both tests together walk for about a minute. */
const lastsMs = 15_000

for (const { name, seed, tills } of [
  { name: 'the same walks as ever, at one till', seed: 18, tills: 1 as const },
  { name: 'other walks each time, at two tills', seed: Date.now() % 1_000_000, tills: 2 as const },
])
  test(`a restless cashier finds no key that does something else than it says: ${name}`, async ({
    engine,
  }) => {
    test.skip(!engine, 'it walks in a browser, beside the browser host')
    test.setTimeout(300_000)
    if (!engine) return
    const said: string[] = []
    const say = (line: string) => void said.push(line)
    const { found, walks } = await restlessEvening({ browser: engine, seed, lastsMs, tills, say })
    const again = `npm run restless -- --seed ${seed} --tills ${tills}`
    expect(found && `${found.rule}: ${found.how}\n${found.words}\n${again}`, said.join('\n')).toBeUndefined()
    expect(walks).toBeGreaterThan(0)
  })
