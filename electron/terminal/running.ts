/** The running parts. They are closed in the reverse of the order in which they started. */
export class Running {
  private readonly stops: (() => void | Promise<void>)[] = []

  /** @returns the same part, which will be closed with the others */
  add<Part extends { close(): void | Promise<void> }>(part: Part): Part {
    this.atEnd(() => part.close())
    return part
  }

  atEnd(stop: () => void | Promise<void>): void {
    this.stops.push(stop)
  }

  /** For a part that starts late but must be closed last, because the earlier parts depend on it. */
  atLast(stop: () => void | Promise<void>): void {
    this.stops.unshift(stop)
  }

  async close(): Promise<void> {
    for (const stop of this.stops.splice(0).reverse()) await stop()
  }
}
