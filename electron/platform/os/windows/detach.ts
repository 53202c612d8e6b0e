/** `detach SCRIPT ARGUMENTS…` starts a script without a console, and exits. Closing a console would end the script. */
import { spawn } from 'node:child_process'

spawn(process.execPath, process.argv.slice(2), { stdio: 'ignore', detached: true }).unref()
