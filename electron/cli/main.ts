import { checkoutCommands } from './checkout-commands'
import { runInProcess } from './in-process'

process.exitCode = await runInProcess(process.argv.slice(2), checkoutCommands)
