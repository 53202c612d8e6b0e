import { backupFolder } from '#shared/backups/backups'

/** Undefined unless it is a whole path. Windows copies one with quotes. */
export const typedPath = (typed: string): string | undefined =>
  backupFolder.safeParse(typed.trim().replace(/^"(.*)"$/, '$1')).data
