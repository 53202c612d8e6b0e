/** `npm run dev [-- flags]` serves the page with hot reload. It also runs a till, which restarts when its code changes. */
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { createServer, type Plugin } from 'vite'
import { hostProof } from '#shared/base/host-proof'
import { pageConfig } from '../../electron.vite.config'
import { accessOn } from '../application/web/serving/access'

const project = join(import.meta.dirname, '..', '..')
const flags = process.argv.slice(2)

/** Starts the till from source. Its address stays the same across restarts. */
async function startTill(): Promise<URL> {
  const ofNode = flags.filter(flag => flag.startsWith('--inspect'))
  const own = flags.filter(flag => !ofNode.includes(flag))
  const usual = ['--headless', '--nodes', '1', '--data-dir', join(project, 'out', 'dev-till')]
  const script = [...ofNode, 'electron/host.ts', ...usual, ...(own.length > 0 ? own : ['--demo'])]
  // A restart signs everyone out, so do not restart for wording changes.
  const watch = [
    'node_modules/tsx/dist/cli.mjs',
    'watch',
    '--clear-screen=false',
    '--exclude',
    'shared/languages/**',
  ]
  const till = spawn(process.execPath, [...watch, ...script], {
    cwd: project,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  process.once('exit', () => till.kill())
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit())
  return new Promise(resolve =>
    createInterface(till.stdout).on('line', line =>
      line.startsWith('{') ? resolve(new URL(JSON.parse(line).url)) : process.stdout.write(`${line}\n`),
    ),
  )
}

/** Proxies the page's connection to the till, and proves to the page that this server belongs to that till. */
const inFrontOf = ({ origin, port, searchParams }: URL): Plugin => ({
  name: 'in-front-of-a-till',
  config: () => ({
    server: { proxy: { '/rpc': { target: origin, ws: true, changeOrigin: true, rewriteWsOrigin: true } } },
  }),
  configureServer({ middlewares }) {
    const { proofFor } = accessOn(Number(port), searchParams.get('token') ?? '')
    middlewares.use(({ headers }, response, next) => {
      const proof = proofFor(headers)
      if (proof) response.setHeader(hostProof.proofHeader, proof)
      next()
    })
  },
})

const till = flags.includes('--gallery') ? undefined : await startTill()
const page = pageConfig()
const server = await createServer({
  ...page,
  plugins: [page.plugins, till && inFrontOf(till)],
  css: { devSourcemap: true },
  clearScreen: false,
  server: { host: '127.0.0.1', warmup: { clientFiles: ['./start.tsx'] } },
})
const [address] = (await server.listen()).resolvedUrls?.local ?? []
if (till) process.stdout.write(`The till:    ${address}${till.search}\n`)
process.stdout.write(`The gallery: ${address}gallery/\n`)
