import type { Plugin } from 'vite'

export function singleIcons(): Plugin
export function zodWithoutJsonSchema(): Plugin
export function logsWithoutDates(): Plugin
