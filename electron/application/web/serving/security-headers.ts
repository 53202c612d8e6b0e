/**
 * The content security policy for both hosts. The page is allowed to load only its own files. Inline scripts and styles,
 * frames, forms and other servers are blocked. `connect-src 'self'` covers the browser host's WebSocket.
 */
export const CONTENT_SECURITY_POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  // The spreadsheet library compresses large workbooks in a worker that it creates from its own code.
  'worker-src blob:',
  "style-src 'self'",
  "font-src 'self'",
  // The build inlines icons smaller than 4 kB in the style sheet.
  "img-src 'self' data:",
  "connect-src 'self'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join('; ')

/** Headers sent with every response. */
export const SECURITY_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
  'permissions-policy': 'camera=(), display-capture=(), geolocation=(), microphone=(), usb=()',
  'referrer-policy': 'no-referrer',
  'x-content-type-options': 'nosniff',
}
