import { expect } from 'vitest'
import type { TerminalClient } from '#shared/contract/index'
import type { Connection } from '../../cluster/etcd/model'
import { remove } from '../../cluster/etcd/txn'
import { enrolOlderTill } from './older-till'

/** Runs `setUp` while a till from an earlier release is enrolled, so that the venue stays at format version 1. */
export async function asUpdatedVenue(keys: Connection, page: TerminalClient, setUp: () => Promise<unknown>) {
  const key = await enrolOlderTill(keys)
  const isSwitchedOn = async () => (await page.system.welcome()).awaitedFormats?.length === 0
  await expect.poll(isSwitchedOn).toBe(false)
  await setUp()
  await keys.txn({ compare: [], success: [remove(key)] })
  await expect.poll(isSwitchedOn).toBe(true)
}
