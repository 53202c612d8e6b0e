// Printer control commands, as opposed to print data. Source: Epson's ESC/POS reference. A printer executes a real-time
// command (DLE …) on arrival, even without paper. All other commands are queued in its buffer.

/** The real-time status requests (DLE EOT): why the printer has stopped, and the state of its paper sensors. */
export const statusQuestions = { stop: Uint8Array.of(0x10, 0x04, 2), paper: Uint8Array.of(0x10, 0x04, 4) }
export type PrinterStatusQuery = keyof typeof statusQuestions

/** GS r 1, used as a progress mark. The printer confirms the mark when it has printed everything before it. */
export const mark = Uint8Array.of(0x1d, 0x72, 1)

/** GS I 67 requests the model name. */
export const modelQuestion = Uint8Array.of(0x1d, 0x49, 67)

/** A 100 ms pulse on the drawer's first pin: DLE DC4, or ESC p for a printer without real-time commands. */
export const drawerPulse = {
  atOnce: Uint8Array.of(0x10, 0x14, 1, 0, 1),
  inTurn: Uint8Array.of(0x1b, 0x70, 0, 50, 250),
}
