/** `detach SCRIPT ARGUMENTS…` starts a script and exits. The script gets no console, because closing one would end it. */
import { spawn } from 'node:child_process'

spawn(process.execPath, process.argv.slice(2), { stdio: 'ignore', detached: true }).unref()
