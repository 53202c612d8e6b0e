import { handOver } from './child.mjs'
import { ensurePackages } from './install.mjs'
import { runScript, toldVersion } from './project.mjs'

await runScript(async () => {
  if (toldVersion()) return
  await ensurePackages()
  process.exitCode = await handOver(process.execPath, [
    '--import',
    'tsx',
    'electron/tools/dev.ts',
    ...process.argv.slice(2),
  ])
})
