// @ts-check
// Reads and writes the fields of a Protocol Buffers message without a schema.

/**
 * @typedef {object} Field
 * @property {number} number
 * @property {Buffer} value The content, without its length.
 * @property {Buffer} encoded The whole field, as it is stored in a message.
 */

const wireTypes = { varint: 0, fixed64: 1, bytes: 2, fixed32: 5 }

/**
 * @param {Buffer} bytes
 * @returns {{ value: number, end: number }}
 */
export function readVarint(bytes, start = 0) {
  let value = 0
  for (let position = start; ; position++) {
    const byte = bytes.readUInt8(position)
    value += (byte & 0x7f) * 128 ** (position - start)
    if (byte < 0x80) {
      return { value, end: position + 1 }
    }
  }
}

/**
 * @param {Buffer} message
 * @returns {Field[]}
 */
export function readFields(message) {
  const fields = []
  for (let position = 0; position < message.length; ) {
    const tag = readVarint(message, position)
    const { start, end } = locateValue(message, tag.value % 8, tag.end)
    fields.push({
      number: Math.floor(tag.value / 8),
      value: message.subarray(start, end),
      encoded: message.subarray(position, end),
    })
    position = end
  }
  return fields
}

/**
 * @param {number} number
 * @param {number | string | Buffer | Buffer[]} value An array holds the fields of a nested message.
 * @returns {Buffer}
 */
export function writeField(number, value) {
  if (typeof value === 'number') {
    return Buffer.concat([writeVarint(number * 8 + wireTypes.varint), writeVarint(value)])
  }
  const bytes = Array.isArray(value) ? Buffer.concat(value) : Buffer.from(value)
  return Buffer.concat([writeVarint(number * 8 + wireTypes.bytes), writeVarint(bytes.length), bytes])
}

/**
 * @param {Buffer} message
 * @param {number} wireType
 * @param {number} start
 * @returns {{ start: number, end: number }}
 */
function locateValue(message, wireType, start) {
  switch (wireType) {
    case wireTypes.varint:
      return { start, end: readVarint(message, start).end }
    case wireTypes.fixed64:
      return { start, end: start + 8 }
    case wireTypes.fixed32:
      return { start, end: start + 4 }
    case wireTypes.bytes: {
      const length = readVarint(message, start)
      return { start: length.end, end: length.end + length.value }
    }
    default:
      throw new Error(`Unknown wire type ${wireType} at byte ${start}.`)
  }
}

/**
 * @param {number} value
 * @returns {Buffer}
 */
function writeVarint(value) {
  return value < 0x80
    ? Buffer.of(value)
    : Buffer.concat([Buffer.of((value % 128) | 0x80), writeVarint(Math.floor(value / 128))])
}
