import { handOver } from './child.mjs'
import { ensurePackages } from './install.mjs'
import { runScript } from './project.mjs'

await runScript(async () => {
  await ensurePackages()
  process.exitCode = await handOver(process.execPath, [
    '--import',
    'tsx',
    'electron/lab/dev.ts',
    ...process.argv.slice(2),
  ])
})
