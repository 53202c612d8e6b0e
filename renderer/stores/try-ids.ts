import { newId } from '#shared/base/ids'

/** Generates request ids. A retry reuses its id, so the request is never carried out twice. A different request gets a new id. */
export function createTryIds() {
  let last: { asked: string; id: string } | undefined
  const ids = {
    /** @param asked identifies the request; compared as JSON */
    idFor(asked: unknown): string {
      const text = JSON.stringify(asked)
      if (last?.asked !== text) last = { asked: text, id: newId() }
      return last.id
    },
    /** Marks the request as done, so that an identical request gets a new id. */
    done(): void {
      last = undefined
    },
    /** Sends `request` with its id as `operationId`. */
    async send<Request extends object, Answer>(
      call: (step: Request & { operationId: string }) => Promise<Answer>,
      request: Request,
    ): Promise<Answer> {
      const answer = await call({ operationId: ids.idFor(request), ...request })
      ids.done()
      return answer
    },
  }
  return ids
}
