// Prints web/src/contract/rest.gen.ts. RestContractTests runs this script; use `make gen` to update the file.
// Usage: node generate.mjs [HUB_TYPE...] < openapi.json
import { json } from 'node:stream/consumers'
import openapiTS, { astToString } from 'openapi-typescript'
import ts from 'typescript'

const SCHEMA_PREFIX = '#/components/schemas/'

const { openapi, info, paths, components } = await json(process.stdin)
const { schemas } = components

/** Returns the names of the schemas that a part of the document refers to directly. */
function findReferences(node) {
  if (typeof node !== 'object' || node === null) {
    return []
  }
  return node.$ref ? [node.$ref.slice(SCHEMA_PREFIX.length)] : Object.values(node).flatMap(findReferences)
}

// The web UI sends every property of a request, with null for no value.
const operations = Object.values(paths).flatMap((path) => Object.values(path))
const requestNames = new Set(operations.flatMap((operation) => findReferences(operation.requestBody)))
for (const name of requestNames) {
  const schema = schemas[name]
  if (schema.properties) {
    schema.required = Object.keys(schema.properties)
  }
  // The loop also visits the names that are added here.
  for (const nested of findReferences(schema)) {
    requestNames.add(nested)
  }
}

// A type that a hub also sends is an alias of its declaration in hubs.gen.ts.
for (const name of process.argv.slice(2).filter((name) => name in schemas)) {
  schemas[name] = { type: 'object', 'x-hub-type': name }
}

const declarations = await openapiTS(
  { openapi, info, components: { schemas } },
  {
    immutable: true,
    rootTypes: true,
    rootTypesNoSchemaPrefix: true,
    rootTypesKeepCasing: true,
    silent: true,
    transform: (schema) => schema['x-hub-type'] && ts.factory.createTypeReferenceNode(`Hubs.${schema['x-hub-type']}`),
  },
)

process.stdout.write(`// Generated from the OpenAPI document by \`make gen\`. Do not edit.

import type * as Hubs from './hubs.gen.ts'

${astToString(declarations)}`)
