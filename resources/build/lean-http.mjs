/**
 * Loads `node:http` with `require`. An `import` evaluates every export, which from Node 22 onwards loads undici for
 * `WebSocket`. That costs a tenth of a second in each process that start-up waits for.
 * @returns {import('vite').Plugin}
 */
export function leanHttp() {
  return {
    name: 'lean-http',
    renderChunk: code =>
      code.replace(
        /^import (\{[^}]*\}) from "node:http";$/gm,
        (_, names) => `const ${names.replaceAll(' as ', ': ')} = process.getBuiltinModule("node:http");`,
      ),
  }
}
