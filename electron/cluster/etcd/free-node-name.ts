/** The first unused name in the sequence `node-1`, `node-2`… Simply counting the nodes would not work once a node has left. */
export function freeNodeName(nodes: readonly { name: string }[]): string {
  const taken = new Set(nodes.map(({ name }) => name))
  let number = 1
  while (taken.has(`node-${number}`)) number += 1
  return `node-${number}`
}
