import { saveTextFile } from './browser/saveFile.ts'

export type CsvValue = string | number | boolean | null | undefined

/** Without a byte order mark, Excel does not read the file as UTF-8. */
const BYTE_ORDER_MARK = '\uFEFF'
const FORMULA_START = /^\s*[=+\-@\t\r]/
// Semicolons and tabs are quoted too, because some locales use them as the separator.
const NEEDS_QUOTES = /[",;\t\r\n]/

function formatField(value: CsvValue): string {
  if (typeof value === 'number') {
    return Number.isFinite(value) ? String(value) : ''
  }
  const raw = String(value ?? '')
  const text = FORMULA_START.test(raw) ? `'${raw}` : raw
  return NEEDS_QUOTES.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/** Formats rows as RFC 4180 CSV. Text that a spreadsheet would evaluate gets a leading apostrophe. */
export function toCsv(rows: readonly (readonly CsvValue[])[]): string {
  return BYTE_ORDER_MARK + rows.map((row) => `${row.map(formatField).join(',')}\r\n`).join('')
}

export function downloadCsv(fileName: string, rows: readonly (readonly CsvValue[])[]): void {
  saveTextFile(fileName, toCsv(rows), 'text/csv;charset=utf-8')
}
