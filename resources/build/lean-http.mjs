/**
 * Takes `node:http` as `require` does. An `import` reads every export of it, and from Node 22 on that loads undici for
 * `WebSocket`: a tenth of a second in each process that the start waits for.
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
