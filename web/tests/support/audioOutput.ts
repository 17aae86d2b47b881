import type { Page } from '@playwright/test'

/** What reached the loudspeaker: how long it was, and how loud. */
export interface PlayedAudio {
  readonly seconds: number
  readonly peak: number
}

/** Notes what the page plays from now on, and after each reload. */
export async function recordAudioOutput(page: Page): Promise<() => Promise<PlayedAudio>> {
  await page.addInitScript(() => {
    const played = { seconds: 0, peak: 0 }
    Object.assign(globalThis, { played })
    const start = AudioBufferSourceNode.prototype.start
    AudioBufferSourceNode.prototype.start = function (...when) {
      played.seconds += this.buffer?.duration ?? 0
      for (const sample of this.buffer?.getChannelData(0) ?? []) {
        played.peak = Math.max(played.peak, sample)
      }
      start.apply(this, when)
    }
  })
  return () => page.evaluate(() => Reflect.get(globalThis, 'played') as PlayedAudio)
}
