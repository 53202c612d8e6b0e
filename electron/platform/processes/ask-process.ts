import type { Log } from '../logging/log'
import { startProcess } from '.'

/**
 * Runs one job in a separate process, which exits when the job is done.
 * @param options.read extracts the result from a message, or returns undefined to keep waiting; if it throws, the job
 * fails
 * @param options.signal stops the process
 * @param options.failure builds the error if the process exits without a result; it receives a description of the exit
 */
export function askProcess<To, From, Answer>(options: {
  script: string
  source: string
  log: Log
  question: To
  signal: AbortSignal
  read(message: From): Answer | undefined
  failure(how: string): Error
}): Promise<Answer> {
  const { question, signal, read, failure } = options
  let stop = () => {}
  const answered = new Promise<Answer>((resolve, reject) => {
    const asked = startProcess<To, From>({
      ...options,
      onMessage(message) {
        try {
          const answer = read(message)
          if (answer === undefined) return
          resolve(answer)
        } catch (error) {
          reject(error)
        }
        void asked.end()
      },
      onEnd: how => reject(failure(how)),
    })
    stop = () => {
      reject(failure('was ended with the application'))
      void asked.end()
    }
    signal.addEventListener('abort', stop)
    asked.send(question)
  })
  return answered.finally(() => signal.removeEventListener('abort', stop))
}
