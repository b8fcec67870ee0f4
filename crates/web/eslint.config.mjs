// The linter's own recommendations, for the page and its test.
import js from "@eslint/js";
import globals from "globals";

export default [
  js.configs.recommended,
  // The type checker knows the names that a browser has, and which of them a worker lacks.
  { files: ["**/page/**/*.js"], rules: { "no-undef": "off" } },
  { files: ["**/*.mjs"], languageOptions: { globals: globals.nodeBuiltin } },
];
