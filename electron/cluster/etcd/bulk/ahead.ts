/**
 * Prefetches up to `count` items, one at a time, whenever the process is idle. The next batch is thus built while the
 * caller waits for a response.
 */
export function drawnAhead<T>(items: Iterator<T>, count: number): Pick<Iterator<T>, 'next'> {
  const ready: (() => IteratorResult<T>)[] = []
  let drawing = false
  let done = false

  const draw = (): (() => IteratorResult<T>) => {
    try {
      const item = items.next()
      done = item.done === true
      return () => item
    } catch (error) {
      done = true
      // Throw the error when the caller reaches this item.
      return () => {
        throw error
      }
    }
  }
  const drawOne = () => {
    drawing = false
    if (done || ready.length >= count) return
    ready.push(draw())
    drawLater()
  }
  const drawLater = () => {
    if (drawing || done || ready.length >= count) return
    drawing = true
    setImmediate(drawOne)
  }

  return {
    next() {
      const item = ready.shift() ?? draw()
      drawLater()
      return item()
    },
  }
}
