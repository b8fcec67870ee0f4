// The linter's own recommendations, for the modules that have type annotations.
import { createRequire } from "node:module";

// The linter is run by npx, and its rules lie beside it.
const js = createRequire(process.argv[1])("@eslint/js");

export default [{ ...js.configs.recommended, files: ["**/program/{annulments,checksum,derived,former-parameters,migration,outcome-table,ranked,report-page,status}.js"], languageOptions: { sourceType: "script" } }];
