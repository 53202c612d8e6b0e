import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'

/**
 * The arguments for running the script `name` as a child process on the application's runtime. In a build, the script is
 * next to the entry point, or one folder above the chunks. From source, it runs through tsx. `npm test` sets
 * `TICKETCD_TEST_SCRIPTS` to a fresh build's folder, because tsx takes four times as long to start a script.
 * @param source the folder of the script's source
 */
export function childCommand(name: string, source: string): string[] {
  const here = import.meta.dirname
  const built = [join(here, `${name}.js`), join(here, '..', `${name}.js`)].find(existsSync)
  if (built !== undefined) return [built]
  const { TICKETCD_TEST_SCRIPTS: scripts } = process.env
  if (scripts) return [join(scripts, `${name}.js`)]
  const loader = pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href
  return ['--import', loader, join(source, `${name}.ts`)]
}
