import { expect, it } from 'vitest'
import { type CsvValue, toCsv } from './csv.ts'

const formatRow = (...values: CsvValue[]) => toCsv([values]).slice(1, -2)

it('starts with a byte order mark and ends each row with CRLF', () => {
  expect(
    toCsv([
      ['name', 'id'],
      ['büro', 100],
    ]),
  ).toBe('\uFEFFname,id\r\nbüro,100\r\n')
})

it('quotes separators, quotes and line breaks', () => {
  expect(formatRow('a,b', 'a;b', 'say "hi"', 'a\nb')).toBe('"a,b","a;b","say ""hi""","a\nb"')
})

it.each([
  ['=1+1', "'=1+1"],
  ['+1', "'+1"],
  ['-1', "'-1"],
  ['@SUM(A1)', "'@SUM(A1)"],
  ['  =1+1', "'  =1+1"],
  ['\tx', `"'\tx"`],
  [' \rx', `"' \rx"`],
  ['\n=1', `"'\n=1"`],
  ['web-1', 'web-1'],
])('keeps %j as text', (text, expected) => {
  expect(formatRow(text)).toBe(expected)
})

it('keeps numbers as numbers and leaves unknown values empty', () => {
  expect(formatRow(-1.5, 0, true, null, undefined, Number.NaN)).toBe('-1.5,0,true,,,')
})
