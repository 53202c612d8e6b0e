/** The only place that checks the operating system. */

import { linux } from './linux'
import { macos } from './macos'
import type { Platform } from './model'
import { windows } from './windows'

const systems: Partial<Record<NodeJS.Platform, Platform>> = { darwin: macos, win32: windows }

export const platform: Platform = systems[process.platform] ?? linux

/** The system and processor that a download must be built for, such as `linux-x64`. */
export const buildTarget = `${process.platform}-${process.arch}`
