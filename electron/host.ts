import { runHost } from './hosts/browser/run'

process.exit(await runHost(process.argv.slice(2)))
