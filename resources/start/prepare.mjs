/** npm runs this after installing and before packing, so that installs from a tarball or from git come built. */
import { existsSync } from 'node:fs'
import { ensureBuilt } from './build.mjs'
import { npm } from './install.mjs'
import { inProject, runScript } from './project.mjs'

await runScript(async () => {
  // `npm install -g` of a git address leaves out the packages that build the application.
  if (!existsSync(inProject('node_modules', 'electron-vite')))
    await npm(['ci', '--global=false', `--prefix=${inProject()}`, '--include=dev', '--ignore-scripts'])
  await ensureBuilt()
})
