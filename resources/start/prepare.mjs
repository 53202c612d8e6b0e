/** npm runs this after installing and before packing, so that installs from a tarball or from git are already built. */
import { existsSync } from 'node:fs'
import { ensureBuilt } from './build.mjs'
import { npm } from './install.mjs'
import { inProject, runScript } from './project.mjs'

await runScript(async () => {
  // `npm install -g` from a git URL omits the packages needed to build the application.
  if (!existsSync(inProject('node_modules', 'electron-vite')))
    await npm(['ci', '--global=false', `--prefix=${inProject()}`, '--include=dev', '--ignore-scripts'])
  await ensureBuilt()
})
