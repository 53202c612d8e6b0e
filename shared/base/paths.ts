import { z } from 'zod'

/** An absolute path as it is stored, local (`/…`, `C:\…`) or on the network (`\\…`). */
export const wholePath = z
  .string()
  .max(500)
  .regex(/^(\/|[A-Za-z]:[\\/]|\\\\)[^\0]*$/)

/** A path as the user typed or pasted it. The core parses it, and refuses an invalid one with `BAD_PATH`. */
export const typedPath = z.string().max(4_096)

export const operatingSystem = z.enum(['linux', 'macos', 'windows'])
export type OperatingSystem = z.infer<typeof operatingSystem>

export const exampleFolder: Record<OperatingSystem, string> = {
  linux: '/mnt/office',
  macos: '/Volumes/Office',
  windows: 'D:\\Office',
}
