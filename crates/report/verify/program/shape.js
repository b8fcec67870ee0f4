// ---- The shape: the part of JSON Schema that docs/record.schema.json uses ---------------------------------------------------------

/** Whether a day, or a day with its time, is one that there is: 30 February would be read as a day of March. */
function isInCalendar(text) {
  const read = new Date(text.length > 10 ? `${text}Z` : text);
  return !Number.isNaN(read.getTime()) && read.toISOString().startsWith(text);
}

function shape(schema, root, value, path) {
  const wrong = (expected, found = value) => ({ path, expected, found: shown(found)?.slice(0, 120) });
  if (schema.$ref) {
    const [document_, name] = schema.$ref.split("#/$defs/"), there = document_ ? root.documents[document_] : root;
    return shape(there.$defs[name], there, value, path);
  }
  if (schema.oneOf) {
    const tried = schema.oneOf.map(one => shape(one, root, value, path));
    const fits = tried.filter(t => !t).length;
    // Of several forms none of which fits, the difference of the one that came furthest says most.
    return fits === 1 ? undefined : fits ? wrong("one form only") : tried.sort((a, b) => b.path.length - a.path.length)[0];
  }
  if ("const" in schema && value !== schema.const) return wrong(canonical(schema.const));
  if (schema.enum && !schema.enum.includes(value)) return wrong(schema.enum.join(" | "));
  const kind = Array.isArray(value) ? "array" : value === null ? "null" : typeof value;
  const { type } = schema;
  if (type && (type === "integer" ? !(kind === "number" && Number.isInteger(value)) : kind !== type)) return wrong(type);
  if (kind === "number" && (value < (schema.minimum ?? -Infinity) || value > (schema.maximum ?? Infinity))) return wrong(`${schema.minimum}..${schema.maximum}`);
  if (kind === "string") {
    if ([...value].length < (schema.minLength ?? 0)) return wrong("a text that is not empty");
    if (schema.pattern && !new RegExp(schema.pattern, "u").test(value)) return wrong(schema.pattern);
    if (["date", "moment"].includes(schema.format) && !isInCalendar(value)) return wrong("a day of the calendar");
  }
  if (kind === "array") {
    if (value.length < (schema.minItems ?? 0) || value.length > (schema.maxItems ?? Infinity)) return wrong(`${schema.minItems ?? 0}..${schema.maxItems ?? "∞"} elements`);
    if (schema.uniqueItems && new Set(value.map(canonical)).size < value.length) return wrong("no element twice");
    if (schema.items) for (let i = 0; i < value.length; i++) { const inside = shape(schema.items, root, value[i], `${path}[${i}]`); if (inside) return inside; }
  }
  if (kind === "object") {
    const keys = Object.keys(value);
    for (const key of schema.required ?? []) if (!Object.hasOwn(value, key)) return { path: `${path}.${key}`, expected: "…", found: undefined };
    if (keys.length < (schema.minProperties ?? 0) || keys.length > (schema.maxProperties ?? Infinity)) return wrong(`${schema.minProperties}..${schema.maxProperties} members`);
    for (const key of keys) {
      if (schema.propertyNames) { const inside = shape(schema.propertyNames, root, key, `${path}.${key}`); if (inside) return inside; }
      const known = schema.properties && Object.hasOwn(schema.properties, key) ? schema.properties[key] : schema.additionalProperties;
      if (known === false) return { path: `${path}.${key}`, expected: undefined, found: shown(value[key]).slice(0, 120) };
      if (known && known !== true) { const inside = shape(known, root, value[key], `${path}.${key}`); if (inside) return inside; }
    }
  }
  return undefined;
}
