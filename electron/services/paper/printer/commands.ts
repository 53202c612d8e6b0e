// What the till says to a printer besides the paper itself. Source: Epson's ESC/POS reference.
// A printer carries out a real-time command (DLE …) when it arrives, even without paper. Every other command waits in
// the printer's buffer for its turn.

/** The real-time questions (DLE EOT): why the printer has stopped, and what its paper sensors see. */
export const statusQuestions = { stop: Uint8Array.of(0x10, 0x04, 2), paper: Uint8Array.of(0x10, 0x04, 4) }
export type PrinterStatusQuery = keyof typeof statusQuestions

/** GS r 1. The printer confirms this mark when it has printed everything before it. */
export const mark = Uint8Array.of(0x1d, 0x72, 1)

/** GS I 67 asks for the model's name. */
export const modelQuestion = Uint8Array.of(0x1d, 0x49, 67)

/** 100 ms on the drawer's first pin: DLE DC4, or ESC p for a printer that knows no real-time commands. */
export const drawerPulse = {
  atOnce: Uint8Array.of(0x10, 0x14, 1, 0, 1),
  inTurn: Uint8Array.of(0x1b, 0x70, 0, 50, 250),
}
