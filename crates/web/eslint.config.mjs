// The linter's own recommendations, for the page and its test.
import { createRequire } from "node:module";

// The linter is run by npx, and its rules lie beside it.
const beside = createRequire(process.argv[1]);
const [js, globals] = [beside("@eslint/js"), beside("globals")];

export default [
  js.configs.recommended,
  // The type checker knows the names that a browser has, and which of them a worker lacks.
  { files: ["**/page/**/*.js"], rules: { "no-undef": "off" } },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.nodeBuiltin } },
];
