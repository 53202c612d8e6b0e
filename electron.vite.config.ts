import { resolve } from 'node:path'
import tailwindcss from '@tailwindcss/vite'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'electron-vite'
import { initialChunkOf, initialScriptLimit } from './resources/build/initial-script.mjs'
import { leanBuiltins } from './resources/build/lean-builtins.mjs'
import { logsWithoutDates, singleIcons, zodWithoutJsonSchema } from './resources/build/lean-libraries.mjs'
import { secondPage } from './resources/build/second-page.mjs'
import { shopPage } from './resources/build/shop-page.mjs'
import { wholeLanguages } from './resources/build/whole-languages.mjs'

const root = import.meta.dirname

/** Configuration shared by the build, `npm run dev` and the gallery tests. */
export const pageConfig = () => ({ root: resolve(root, 'renderer'), plugins: [react(), tailwindcss()] })

const page = pageConfig()

export default defineConfig({
  main: {
    plugins: [leanBuiltins(), logsWithoutDates()],
    // Name an unused folder, because electron-vite never copies files from `publicDir`. The default is resources/, which
    // contains an icon that the packages need.
    publicDir: 'out/unused',
    // fflate's Node build declares `require`, which collides with the `require` that electron-vite adds to a chunk.
    resolve: { alias: [{ find: /^fflate$/, replacement: 'fflate/browser' }] },
    build: {
      // electron-vite targets Electron's own Node version, but the browser host and the tests also run on Node 20.
      target: 'node20.19',
      rollupOptions: {
        input: {
          main: resolve(root, 'electron/main.ts'),
          host: resolve(root, 'electron/host.ts'),
          command: resolve(root, 'electron/command.ts'),
          'run-desktop': resolve(root, 'electron/platform/installation/desktop.ts'),
          supervisor: resolve(root, 'electron/cluster/etcd/local/supervisor.ts'),
          'session-watch': resolve(root, 'electron/platform/os/windows/session-watch.ts'),
          detach: resolve(root, 'electron/platform/os/windows/detach.ts'),
          'add-to-menu': resolve(root, 'electron/platform/os/windows/add-to-menu.ts'),
          keeper: resolve(root, 'electron/cluster/node-agent/keeper.ts'),
          warehouse: resolve(root, 'electron/data/warehouse/warehouse.ts'),
          prover: resolve(root, 'electron/checks/audit/prover.ts'),
          'backup-checker': resolve(root, 'electron/checks/audit/backup-checker.ts'),
          'report-reader': resolve(root, 'electron/checks/report-check/report-reader.ts'),
          'backup-saver': resolve(root, 'electron/services/backups/backup-saver.ts'),
        },
        // Doc comments would add 2 MB to the package. Licence comments stay.
        output: { format: 'es', comments: { jsdoc: false } },
      },
    },
  },
  preload: {
    build: {
      target: 'node20.19',
      rollupOptions: {
        input: { preload: resolve(root, 'electron/preload.ts') },
        // A sandboxed preload script cannot be an ES module.
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: page.root,
    build: {
      target: 'chrome130',
      minify: true,
      // The page's files come from this computer, so preloading gains little, and its table adds 7 kB to the initial script.
      modulePreload: false,
      // In kB. The size that matters is checked by `initialScriptLimit`.
      chunkSizeWarningLimit: 1_000,
      rollupOptions: {
        input: resolve(root, 'renderer/index.html'),
        output: {
          codeSplitting: {
            includeDependenciesRecursively: false,
            groups: [{ name: initialChunkOf, debugName: 'initial' }],
          },
        },
      },
    },
    plugins: [
      ...page.plugins,
      singleIcons(),
      zodWithoutJsonSchema(),
      wholeLanguages(),
      initialScriptLimit(),
      secondPage(resolve(root, 'renderer/audience.html'), pageConfig),
      secondPage(resolve(root, 'renderer/phone.html'), pageConfig),
      shopPage(resolve(root, 'renderer/shop.html'), pageConfig),
    ],
  },
})
