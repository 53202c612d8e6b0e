import { Etcd3 } from 'etcd3'
import type { TestCluster } from './cluster'

/** Raises the out-of-space alarm, so that the cluster refuses every write until the alarm is cleared. */
export async function fillUp({ endpoints }: Pick<TestCluster, 'endpoints'>): Promise<void> {
  const client = new Etcd3({ hosts: [...endpoints] })
  await client.maintenance.alarm({ action: 'Activate', alarm: 'Nospace' }).finally(() => client.close())
}
