// Posts the microphone input in frames of 20 ms, as 16-bit samples.
class Microphone extends AudioWorkletProcessor {
  samples = new Int16Array(320)
  filled = 0

  process([input]) {
    for (const sample of input[0] ?? []) {
      this.samples[this.filled++] = Math.max(-1, Math.min(1, sample)) * 32767
      if (this.filled < this.samples.length) continue
      this.filled = 0
      this.port.postMessage(this.samples.slice())
    }
    return true
  }
}

registerProcessor('microphone', Microphone)
