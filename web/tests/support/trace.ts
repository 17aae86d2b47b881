import type { Browser, Page } from '@playwright/test'

interface Entry {
  readonly name: string
  readonly ph: string
  readonly pid: number
  readonly tid: number
  readonly ts: number
  readonly dur?: number
  readonly tdur?: number
  readonly args?: { readonly name?: string }
}

/** The activity of the page’s main thread. */
export interface MainThreadStats {
  /** The fraction of the time in which the thread was busy. */
  readonly busyFraction: number
  /** The longest task by CPU time, which other load on the machine does not affect. */
  readonly longestTaskCpuMs: number
  /** The longest task by wall-clock time. */
  readonly longestTaskWallMs: number
  /** The number of tasks that took 50 ms or more of wall-clock time. */
  readonly longTaskCount: number
}

const CATEGORIES = ['disabled-by-default-devtools.timeline', '__metadata']

/** Records a Chromium trace while `action` runs. */
export async function traceMainThread(page: Page, action: () => Promise<unknown>): Promise<MainThreadStats> {
  const browser = page.context().browser() as Browser
  await browser.startTracing(page, { categories: CATEGORIES })
  const startedAt = performance.now()
  await action()
  const time = performance.now() - startedAt
  const { traceEvents } = JSON.parse(String(await browser.stopTracing())) as { traceEvents: Entry[] }
  const threads = traceEvents.filter(
    ({ name, args }) => name === 'thread_name' && args?.name === 'CrRendererMain',
  )
  const all = threads.map(({ pid, tid }) => getTasks(traceEvents, pid, tid))
  // Chromium keeps an idle spare renderer, so the busiest thread is the page’s.
  const tasks = all.sort((a, b) => sum(b) - sum(a))[0] ?? []
  if (tasks.length === 0) {
    throw new Error('the trace has no task of a main thread')
  }
  return {
    busyFraction: sum(tasks) / time,
    longestTaskCpuMs: Math.max(...tasks.map(({ cpuMs }) => cpuMs)),
    longestTaskWallMs: Math.max(...tasks.map(({ wallMs }) => wallMs)),
    longTaskCount: tasks.filter(({ wallMs }) => wallMs >= 50).length,
  }
}

interface Task {
  readonly wallMs: number
  readonly cpuMs: number
}

const sum = (tasks: readonly Task[]) => tasks.reduce((total, { cpuMs }) => total + cpuMs, 0)

const getTasks = (entries: readonly Entry[], pid: number, tid: number): Task[] =>
  entries
    .filter((entry) => entry.pid === pid && entry.tid === tid && entry.ph === 'X')
    .filter(({ name }) => name === 'RunTask' || name === 'ThreadControllerImpl::RunTask')
    .map(({ dur = 0, tdur = dur }) => ({ wallMs: dur / 1_000, cpuMs: tdur / 1_000 }))
