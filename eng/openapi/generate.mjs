// Prints web/src/contract/rest.gen.ts. RestContractTests runs this script; use `make gen` to update the file.
// Usage: node generate.mjs [HUB_TYPE...] < openapi.json
import { json } from 'node:stream/consumers'
import openapiTS, { astToString } from 'openapi-typescript'
import ts from 'typescript'

const { openapi, info, paths, components } = await json(process.stdin)
const { schemas } = components

for (const operation of Object.values(paths).flatMap((path) => Object.values(path))) {
  // The client throws an ApiError for every other status.
  operation.responses = Object.fromEntries(Object.entries(operation.responses).filter(([status]) => status < 300))
  for (const parameter of operation.parameters?.filter((parameter) => parameter.in === 'query') ?? []) {
    // The server ignores the case of a query parameter. The document capitalizes those that bind to a record.
    parameter.name = parameter.name[0].toLowerCase() + parameter.name.slice(1)
    // The client omits a parameter that is null.
    if (!parameter.required) {
      parameter.schema = { anyOf: [parameter.schema, { type: 'null' }] }
    }
  }
}

// A type that a hub also sends is an alias of its declaration in hubs.gen.ts.
for (const name of process.argv.slice(2).filter((name) => name in schemas)) {
  schemas[name] = { type: 'object', 'x-type': `Hubs.${name}` }
}
schemas.Stream = { type: 'object', 'x-type': 'Blob' }

const declarations = await openapiTS(
  { openapi, info, paths, components: { schemas } },
  {
    // A request can omit a property that has a default.
    defaultNonNullable: false,
    immutable: true,
    rootTypes: true,
    rootTypesNoSchemaPrefix: true,
    rootTypesKeepCasing: true,
    silent: true,
    transform: (schema) => schema['x-type'] && ts.factory.createTypeReferenceNode(schema['x-type']),
  },
)

process.stdout.write(`// Generated from the OpenAPI document by \`make gen\`. Do not edit.

import type * as Hubs from './hubs.gen.ts'

${astToString(declarations)}`)
