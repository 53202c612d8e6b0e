import { BaseSequencer, type TestSpecification } from 'vitest/node'

/** Short files that run long. Vitest, on a fresh checkout, begins with the largest files and would leave these to the end. */
const long = /(cut-short|cluster-went-back|released-folders|packed)\.(etcd|built)\.test\.ts$/

/** Begins with the long files, so that no worker finishes one of them while the others are idle. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification) => (long.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b))
  }
}
