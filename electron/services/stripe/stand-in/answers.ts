export interface Answer {
  status: number
  body: string
  headers?: Record<string, string>
}

interface Details {
  status?: number
  type?: 'api_error' | 'idempotency_error' | 'invalid_request_error'
  code?: string
  param?: string
}

/** An error response of Stripe's API. */
export class ApiError extends Error {
  readonly answer: Answer

  constructor(message: string, { status = 400, type = 'invalid_request_error', ...rest }: Details = {}) {
    super(message)
    this.answer = { status, body: JSON.stringify({ error: { type, message, ...rest } }) }
  }
}

/** Runs `act`, and turns an `ApiError` into its response. */
export async function answerOf(act: () => Answer | Promise<Answer>): Promise<Answer> {
  try {
    return await act()
  } catch (error) {
    if (error instanceof ApiError) return error.answer
    throw error
  }
}
