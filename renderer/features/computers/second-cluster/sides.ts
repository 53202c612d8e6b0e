import { computerName } from '#shared/computers/name'
import type { SecondCluster } from '#shared/computers/second-cluster'

/** The names of the other cluster's computers. */
export const computersOf = ({ tills }: SecondCluster): string[] =>
  tills.map(({ terminalId: till, host }) => computerName({ host, till }))

/** Whether both clusters have agreed to keep the other one, so that this till is about to rejoin it. */
export const hasGivenWay = ({ choice }: SecondCluster): boolean =>
  choice?.keep === 'other' && choice.state === 'agreed'
