import { ensureBuilt } from './build.mjs'
import { handOver } from './child.mjs'
import { ensurePackages } from './install.mjs'
import { runScript } from './project.mjs'

await runScript(async () => {
  await ensurePackages()
  await ensureBuilt()
  const script = ['--import', 'tsx', 'electron/tools/packaging/main.ts']
  process.exitCode = await handOver(process.execPath, [...script, ...process.argv.slice(2)])
})
