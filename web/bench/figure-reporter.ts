import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter'

/** Prints the `figure` annotations of all benchmarks. Their format is name, value and bound, separated by tabs. */
export default class FigureReporter implements Reporter {
  private readonly lines: string[] = []

  onTestEnd(_test: TestCase, result: TestResult): void {
    for (const { type, description } of result.annotations) {
      if (type === 'figure' && description) {
        const [name, value, bound] = description.split('\t')
        this.lines.push(`  ${name}: ${value} (bound ${bound})\n`)
      }
    }
  }

  onEnd(): void {
    process.stdout.write(`\n${this.lines.join('')}`)
  }
}
