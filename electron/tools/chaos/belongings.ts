/** The resources that the chaos test started, disposed of in reverse order. */
export class Belongings implements AsyncDisposable {
  readonly #all: AsyncDisposable[] = []
  use<T extends AsyncDisposable>(one: T): T {
    this.#all.push(one)
    return one
  }
  async [Symbol.asyncDispose]() {
    const problems: unknown[] = []
    for (const one of this.#all.reverse())
      await Promise.resolve(one[Symbol.asyncDispose]()).catch(error => problems.push(error))
    if (problems.length > 0) throw new AggregateError(problems, 'A campaign leaves something behind')
  }
}
