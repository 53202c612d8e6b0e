import type { KeptCluster, SecondCluster } from '#shared/computers/second-cluster'

/** The requests that a CLI command can send to the application running on its data folder. */
export interface TillOrders {
  /** @returns the code */
  invite(wanted: { by: string; address: string; keepsData: boolean }): Promise<string>
  secondCluster(): Promise<SecondCluster | null>
  chooseCluster(choice: { keep: KeptCluster; username: string; password: string }): Promise<void>
}
