/** JsonSubset.cs matches this with any non-empty string. */
const ANY_TEXT = '<any text>'

/**
 * Keeps the named fields at any depth. `name` keeps the value, `name.` is searched for more fields, and `name~` is
 * text that must be present but may be reworded. Labels and live values are left out.
 */
export function select(value, fields) {
  if (Array.isArray(value)) {
    return value.map((item) => select(item, fields))
  }
  if (value === null || typeof value !== 'object') {
    return value
  }
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, child]) => {
      if (fields.includes(name)) {
        return [[name, child]]
      }
      if (fields.includes(`${name}~`) && child?.length > 0) {
        return [[name, Array.isArray(child) ? child.map(() => ANY_TEXT) : ANY_TEXT]]
      }
      return fields.includes(`${name}.`) ? [[name, select(child, fields)]] : []
    }),
  )
}
