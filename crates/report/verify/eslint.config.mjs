// The linter's own recommendations, for the modules that have type annotations.
import { createRequire } from "node:module";

// The linter is run by npx, and its rules lie beside it.
const js = createRequire(process.argv[1])("@eslint/js");

export default [{ ...js.configs.recommended, files: ["**/program/{annulments,checksum,derived,edits,former-parameters,inflate,migration,outcome-table,ranked,report-figures,report-page,status}.js"], languageOptions: { sourceType: "script" } }];
