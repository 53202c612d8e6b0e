import { join } from 'node:path'
import type { Configuration } from 'electron-builder'
import { applicationId } from './electron/platform/installation'

/**
 * The desktop application, as `npm run package` has it packed (electron/tools/packaging/desktop.ts). The page and the main
 * process are bundled, so only what the main process loads at run time is packed beside them: package.json's
 * `dependencies`.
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
    // Its bundles for browsers.
    '!node_modules/protobufjs/dist/**',
    // Papers are drawn with the files named wght-normal only.
    '!node_modules/@fontsource-variable/*/files/*-{italic,opsz-normal,standard-normal,wdth-normal}.woff2',
  ],
  // The operating system loads native libraries and the icon, and cannot read them from an archive.
  asarUnpack: [
    'out/main/**/*.png',
    'node_modules/@duckdb/node-bindings*/**/*',
    'node_modules/@node-rs/**/*',
    'node_modules/@napi-rs/**/*',
    'node_modules/@koromix/**/*',
    'node_modules/koffi/**/*',
  ],
  // Nothing is compiled for Electron: the native libraries are built on Node-API, which Electron shares.
  npmRebuild: false,
  publish: null,
  electronFuses: {
    // The supervisor of the embedded etcd is this same program run as Node: it has to outlive a killed application.
    runAsNode: true,
    enableCookieEncryption: true,
    enableNodeOptionsEnvironmentVariable: false,
    enableNodeCliInspectArguments: false,
    enableEmbeddedAsarIntegrityValidation: true,
    onlyLoadAppFromAsar: true,
    grantFileProtocolExtraPrivileges: false,
    // Setting fuses breaks the program's signature, and a Mac with Apple's processor runs nothing without one.
    resetAdHocDarwinSignature: true,
  },
  // The .deb and the .tar.gz take this folder in.
  linux: { target: 'dir', executableName: 'ticketcd-box-office' },
  win: { target: 'nsis', icon: 'icon.ico' },
  // The firewall rule and the start at boot need an administrator, and belong to a path that only an administrator can change.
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
