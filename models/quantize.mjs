// @ts-check
// Stores the large weight matrices of an ONNX model as 8-bit integers, with a scale for each block of a row.
// The model still computes with 32-bit floats, so its results do not depend on the processor's integer instructions.
import { readFields, readVarint, writeField } from './protobuf.mjs'

// The field numbers and enumerations of onnx.proto.
const model = { graph: 7 }
const graph = { node: 1, initializer: 5 }
const node = { input: 1, output: 2, operator: 4, attribute: 5 }
const attribute = { name: 1, integer: 3, type: 20 }
const tensor = { dimension: 1, type: 2, name: 8, data: 9 }
const dataTypes = { float: 1, int8: 3, int64: 7 }
const integerAttribute = 2

const blockLength = 32
const minWeights = 100_000

/** @typedef {import('./protobuf.mjs').Field} Field */
/** @typedef {{ name: string, rows: number, columns: number, data: Buffer }} Matrix */

/**
 * @param {Buffer} original
 * @returns {Buffer}
 */
export function quantizeModel(original) {
  return Buffer.concat(
    readFields(original).map((field) =>
      field.number === model.graph ? writeField(model.graph, quantizeGraph(field.value)) : field.encoded,
    ),
  )
}

/**
 * @param {Buffer} original
 * @returns {Buffer[]}
 */
function quantizeGraph(original) {
  /** @type {Map<string, Matrix>} */
  const matrices = new Map()
  const nodes = []
  const others = []
  for (const field of readFields(original)) {
    const matrix = field.number === graph.initializer ? readLargeMatrix(field.value) : undefined
    if (matrix) {
      matrices.set(matrix.name, matrix)
    } else if (field.number === graph.node) {
      nodes.push(field)
    } else {
      others.push(field.encoded)
    }
  }
  return [
    ...nodes.flatMap((field) => rewriteNode(field, matrices)),
    ...others,
    ...[...matrices.values()].flatMap(quantizeMatrix),
  ]
}

/**
 * @param {Buffer} initializer
 * @returns {Matrix | undefined}
 */
function readLargeMatrix(initializer) {
  const fields = readFields(initializer)
  const dimensions = getValues(fields, tensor.dimension).map((value) => readVarint(value).value)
  const [rows = 0, columns = 0] = dimensions
  const [data] = getValues(fields, tensor.data)
  const isFloat = getValues(fields, tensor.type)[0]?.[0] === dataTypes.float
  const fits = dimensions.length === 2 && rows * columns >= minWeights && columns % blockLength === 0
  return isFloat && fits && data
    ? { name: String(getValues(fields, tensor.name)[0]), rows, columns, data }
    : undefined
}

/**
 * @param {Matrix} matrix
 * @returns {Buffer[]}
 */
function quantizeMatrix({ name, rows, columns, data }) {
  const weights = new Float32Array(Uint8Array.from(data).buffer)
  const integers = new Int8Array(weights.length)
  const scales = new Float32Array(weights.length / blockLength)
  for (let index = 0; index < scales.length; index++) {
    const block = weights.subarray(index * blockLength, (index + 1) * blockLength)
    const scale = Math.fround(block.reduce((max, weight) => Math.max(max, Math.abs(weight)), 0) / 127) || 1
    scales[index] = scale
    integers.set(
      block.map((weight) => Math.round(weight / scale)),
      index * blockLength,
    )
  }
  const blocks = columns / blockLength
  return [
    writeTensor(`${name}/integers`, dataTypes.int8, [rows, blocks, blockLength], integers),
    writeTensor(`${name}/scales`, dataTypes.float, [rows, blocks, 1], scales),
  ]
}

/**
 * Precedes a node with those that restore its matrices, which the runtime evaluates once while it loads the model.
 * A lookup restores only the selected rows instead, so that its table stays small in memory. It needs two-dimensional indices.
 * @param {Field} field
 * @param {Map<string, Matrix>} matrices
 * @returns {Buffer[]}
 */
function rewriteNode(field, matrices) {
  const fields = readFields(field.value)
  const inputs = getValues(fields, node.input).map(String)
  const [tableName = '', indices = ''] = inputs
  const table = matrices.get(tableName)
  if (table && String(getValues(fields, node.operator)[0]) === 'Gather') {
    const output = String(getValues(fields, node.output)[0])
    return [
      writeNode('Gather', [`${table.name}/integers`, indices], `${output}/integers`),
      writeNode('Gather', [`${table.name}/scales`, indices], `${output}/scales`),
      // A zero keeps the dimension of the input.
      ...writeRestoringNodes(output, [0, 0, table.columns]),
    ]
  }
  const used = inputs.flatMap((input) => matrices.get(input) ?? [])
  return [
    ...used.flatMap(({ name, rows, columns }) => writeRestoringNodes(name, [rows, columns])),
    field.encoded,
  ]
}

/**
 * @param {string} name
 * @param {number[]} shape
 * @returns {Buffer[]}
 */
function writeRestoringNodes(name, shape) {
  const toFloat = writeField(node.attribute, [
    writeField(attribute.name, 'to'),
    writeField(attribute.integer, dataTypes.float),
    writeField(attribute.type, integerAttribute),
  ])
  return [
    writeTensor(`${name}/shape`, dataTypes.int64, [shape.length], BigInt64Array.from(shape, BigInt)),
    writeNode('Cast', [`${name}/integers`], `${name}/floats`, toFloat),
    writeNode('Mul', [`${name}/floats`, `${name}/scales`], `${name}/blocks`),
    writeNode('Reshape', [`${name}/blocks`, `${name}/shape`], name),
  ]
}

/**
 * @param {string} operator
 * @param {string[]} inputs
 * @param {string} output
 * @param {Buffer[]} attributes
 * @returns {Buffer}
 */
function writeNode(operator, inputs, output, ...attributes) {
  return writeField(graph.node, [
    ...inputs.map((input) => writeField(node.input, input)),
    writeField(node.output, output),
    writeField(node.operator, operator),
    ...attributes,
  ])
}

/**
 * @param {string} name
 * @param {number} type
 * @param {number[]} dimensions
 * @param {ArrayBufferView} values
 * @returns {Buffer}
 */
function writeTensor(name, type, dimensions, values) {
  return writeField(graph.initializer, [
    ...dimensions.map((dimension) => writeField(tensor.dimension, dimension)),
    writeField(tensor.type, type),
    writeField(tensor.name, name),
    writeField(tensor.data, Buffer.from(values.buffer)),
  ])
}

/**
 * @param {Field[]} fields
 * @param {number} number
 * @returns {Buffer[]}
 */
function getValues(fields, number) {
  return fields.filter((field) => field.number === number).map((field) => field.value)
}
