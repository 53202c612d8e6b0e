import { runInProcess } from '../hosts/cli/in-process'
import { checkoutCommands } from './checkout-commands'

process.exitCode = await runInProcess(process.argv.slice(2), checkoutCommands)
