import { join } from 'node:path'
import type { Configuration } from 'electron-builder'
import { applicationId } from './electron/platform/installation'

/**
 * Packaging settings for the desktop application, used by `npm run package` (electron/tools/packaging/desktop.ts). The
 * page and the main process are bundled. Apart from the bundles, the package contains only what the main process loads at
 * run time: the `dependencies` in package.json.
 */
const configuration: Configuration = {
  appId: applicationId,
  directories: { output: 'dist', buildResources: 'resources/icons' },
  files: [
    'package.json',
    'out/main/**/*',
    'out/preload/**/*',
    'out/renderer/**/*',
    '!**/*.{map,ts,mts,cts}',
    // The protobufjs browser bundles.
    '!node_modules/protobufjs/dist/**',
    '!node_modules/bignumber.js/{doc/**,bignumber.mjs}',
    // Only the command-line type generator of @grpc/proto-loader uses these.
    '!node_modules/{yargs,yargs-parser,y18n,cliui,emoji-regex,color-convert}/**',
    // Printed documents use only the wght-normal font files, and of each Noto Sans only its own script.
    '!node_modules/@fontsource-variable/noto-sans-*/files/*-{latin,latin-ext,greek-ext,cyrillic-ext,math,symbols}-*',
    '!node_modules/@fontsource-variable/*/files/*-{italic,opsz-normal,standard-normal,wdth-normal}.woff2',
  ],
  // The operating system loads the native libraries and the icon itself, and cannot read them from an archive.
  asarUnpack: [
    'out/main/**/*.png',
    'node_modules/@duckdb/node-bindings*/**/*',
    'node_modules/@node-rs/**/*',
    'node_modules/@napi-rs/**/*',
    'node_modules/@koromix/**/*',
    'node_modules/koffi/**/*',
  ],
  // Nothing needs rebuilding for Electron, because the native libraries use Node-API, which Electron supports.
  npmRebuild: false,
  publish: null,
  electronFuses: {
    // The embedded etcd's supervisor has to survive if the application is killed, so it runs this same executable as
    // Node.
    runAsNode: true,
    enableCookieEncryption: true,
    enableNodeOptionsEnvironmentVariable: false,
    enableNodeCliInspectArguments: false,
    enableEmbeddedAsarIntegrityValidation: true,
    onlyLoadAppFromAsar: true,
    grantFileProtocolExtraPrivileges: false,
    // Setting fuses invalidates the executable's signature, and Apple silicon Macs refuse to run unsigned code.
    resetAdHocDarwinSignature: true,
  },
  // The .deb and the .tar.gz are built from this folder.
  linux: { target: 'dir', executableName: 'ticketcd-box-office' },
  win: { target: 'nsis', icon: 'icon.ico' },
  // The firewall rule and start-at-boot need administrator rights, and must point to a path that only an administrator
  // can change.
  nsis: {
    oneClick: false,
    perMachine: true,
    include: join(import.meta.dirname, 'resources/package/installer/installer.nsh'),
  },
  mac: {
    target: 'dmg',
    category: 'public.app-category.business',
    icon: 'icon.icns',
    extendInfo: {
      NSLocalNetworkUsageDescription:
        'The box office connects to other tills, receipt printers and card terminals on your network.',
    },
  },
}

export default configuration
