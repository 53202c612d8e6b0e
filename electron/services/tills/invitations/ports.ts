import { drawPorts } from '../../../cluster/etcd/local'

/** One port for each node of the largest embedded cluster, and one for accepting invitations. */
const portCount = 5 + 1

/**
 * All the ports that an inviting computer uses. They are chosen only once, because tills on other computers store them.
 * @param known the ports chosen so far; the same array is returned if none is missing
 */
export async function withAllPorts(known: number[] = []): Promise<number[]> {
  if (known.length >= portCount) return known
  const ports = new Set(known)
  while (ports.size < portCount) for (const port of await drawPorts(portCount - ports.size)) ports.add(port)
  return [...ports]
}
