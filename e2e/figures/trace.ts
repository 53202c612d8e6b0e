import type { Browser, Page } from '@playwright/test'

/** A trace of the page's main thread. Durations are milliseconds of CPU time, so they exclude time spent waiting for a core. */
export interface Trace {
  /** The spans during which JavaScript ran, in order and without overlaps. */
  script: readonly TraceSpan[]
  /** Complete tasks on the thread, including script, layout and paint. */
  tasks: readonly TraceSpan[]
  /** The start time of each frame. */
  frames: readonly number[]
  /** The arrival time of each message from the terminal. */
  messages: readonly number[]
}

export interface TraceSpan {
  start: number
  end: number
  /** Processor time between start and end. */
  ms: number
}

interface TraceEvent {
  name: string
  ph: string
  pid: number
  tid: number
  ts: number
  dur?: number
  /** The duration in the thread's processor time. */
  tdur?: number
  args?: { name?: string }
}

/** Traces only the start and end of script execution. At a dozen entries per change, the overhead is negligible. */
const scriptCategories = ['devtools.timeline', 'v8.execute']
/** Also traces complete tasks and frames. This produces thousands of entries per second, each of which adds overhead. */
const taskCategories = ['toplevel', 'disabled-by-default-devtools.timeline']
const scriptNames = new Set([
  ...['FunctionCall', 'EvaluateScript', 'FireAnimationFrame', 'TimerFire', 'RunMicrotasks', 'EventDispatch'],
  ...['v8.callFunction', 'v8.run', 'WebSocketReceive'],
])

/** Traces the page while `work` runs. `tasks` is empty if only script execution is traced. */
export async function traced(
  browser: Browser,
  page: Page,
  work: () => Promise<void>,
  what: 'script' | 'tasks' = 'tasks',
): Promise<Trace> {
  const categories = [...scriptCategories, ...(what === 'tasks' ? taskCategories : [])]
  await browser.startTracing(page, { categories })
  await work()
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: TraceEvent[] }
  const main = mainThread(traceEvents)
  const own = traceEvents.filter(event => event.pid === main.pid && event.tid === main.tid)
  const spans = (is: (event: TraceEvent) => boolean) =>
    own
      .filter(event => event.ph === 'X' && is(event))
      .map(({ ts, dur = 0, tdur = dur }) => ({
        start: ts / 1_000,
        end: (ts + dur) / 1_000,
        ms: tdur / 1_000,
      }))
      .sort((a, b) => a.start - b.start || b.end - a.end)
  const moments = (name: string) =>
    own
      .filter(event => event.name === name)
      .map(event => event.ts / 1_000)
      .sort((a, b) => a - b)
  return {
    script: outermost(spans(event => scriptNames.has(event.name))),
    tasks: outermost(
      spans(event => event.name === 'RunTask' || event.name === 'ThreadControllerImpl::RunTask'),
    ),
    frames: moments('FireAnimationFrame'),
    messages: moments('WebSocketReceive'),
  }
}

/** Finds the busiest renderer main thread. There is only one page, so this is the page's thread. */
function mainThread(events: readonly TraceEvent[]): { pid: number; tid: number } {
  const mains = events.filter(event => event.name === 'thread_name' && event.args?.name === 'CrRendererMain')
  const scripts = (task: TraceEvent) =>
    events.filter(event => event.pid === task.pid && event.tid === task.tid && scriptNames.has(event.name))
      .length
  const [busiest] = mains.sort((a, b) => scripts(b) - scripts(a))
  if (!busiest) throw new Error('the trace has no page in it')
  return busiest
}

/** The spans that are not inside another span. A thread's spans nest and never partly overlap. */
function outermost(spans: readonly TraceSpan[]): TraceSpan[] {
  const found: TraceSpan[] = []
  for (const span of spans) if (span.start >= (found.at(-1)?.end ?? 0)) found.push(span)
  return found
}

/** The script time between the start of each frame and the start of the next. */
export function scriptByFrame({ script, frames }: Trace): number[] {
  return frames.slice(0, -1).map((from, n) => sumWithin(script, from, frames[n + 1] ?? from))
}

/** Merges script spans that are less than `quietMs` apart into bursts. */
export function bursts(script: readonly TraceSpan[], quietMs: number): TraceSpan[] {
  const found: TraceSpan[] = []
  for (const { start, end, ms } of script) {
    const last = found.at(-1)
    if (last && start - last.end < quietMs) {
      last.ms += ms
      last.end = end
    } else found.push({ start, end, ms })
  }
  return found
}

function sumWithin(spans: readonly TraceSpan[], from: number, until: number): number {
  return spans.reduce((sum, { start, ms }) => (start >= from && start < until ? sum + ms : sum), 0)
}
