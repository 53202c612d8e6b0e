/** Loads the drawing library. Import it only through this function. */
export function canvasLibrary() {
  // Without this setting, the library opens every system font when it loads, which blocks sales.
  process.env.DISABLE_SYSTEM_FONTS_LOAD = '1'
  return import('@napi-rs/canvas')
}
