import { runHost } from './browser-host/run'

process.exit(await runHost(process.argv.slice(2)))
