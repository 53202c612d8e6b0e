/** What a command can ask of the application that runs on its data folder. */
export interface TillOrders {
  /** @returns the code */
  invite(wanted: { by: string; address: string; keepsData: boolean }): Promise<string>
}
