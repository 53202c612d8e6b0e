import { join } from 'node:path'
import { build } from 'vite'
import { expect, it } from 'vitest'
import { singleIcons, zodWithoutJsonSchema } from './lean-libraries.mjs'

/** Builds a module from source text, and returns the chunk and the names of all modules that the build read. */
async function built(text, plugin) {
  const input = join(import.meta.dirname, 'sample.js').replaceAll('\\', '/')
  const read = []
  const sample = {
    name: 'sample',
    enforce: 'pre',
    resolveId: id => (id === input ? id : null),
    load: id => (id === input ? text : void read.push(id)),
  }
  const { output } = await build({
    configFile: false,
    logLevel: 'silent',
    plugins: [sample, plugin],
    build: { write: false, minify: false, rollupOptions: { input, preserveEntrySignatures: 'strict' } },
  })
  return { code: output[0].code, read }
}

it('loads only the icons that a file imports, including legacy names and aliases', async () => {
  const text = `import {\n  AlarmCheck,\n  Search as Lens,\n} from 'lucide-react'\nexport { AlarmCheck, Lens }`
  const { read } = await built(text, singleIcons())
  const icons = read.flatMap(id => /icons[\\/](.*)\.mjs$/.exec(id)?.[1] ?? [])
  expect(icons.sort()).toEqual(['alarm-clock-check', 'search'])
})

it('builds schemas that validate values and expose their limits, without JSON Schema', async () => {
  const text = `import { z } from 'zod'\nexport const seat = z.object({ x: z.number().max(9) })`
  const { code } = await built(text, zodWithoutJsonSchema())
  expect(code).not.toMatch(/json-schema\.org|objectProcessor/)
  const { seat } = await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`)
  expect([9, 10].map(x => seat.safeParse({ x }).success)).toEqual([true, false])
  expect(seat.shape.x.maxValue).toBe(9)
  expect(() => seat.toJSONSchema()).toThrow('without JSON Schema')
})
