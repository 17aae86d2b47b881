// Stands in for the Telegram Bot API and for one user's private chat.
import { setTimeout as delay } from 'node:timers/promises'
import { now } from './clock.mjs'

const CHAT = { id: 42, type: 'private' }
const updates = []

/** The bot's messages. */
export const sentMessages = []

const createMessage = (id, text) => ({ message_id: id, date: Date.parse(now()) / 1000, chat: CHAT, text })

export function sendToBot(text) {
  const id = updates.length + 1
  const from = { id: CHAT.id, is_bot: false, first_name: 'Ada', username: 'ada' }
  updates.push({ update_id: id, message: { ...createMessage(id, text), from } })
}

export async function answerAsTelegram(method, parameters) {
  switch (method) {
    case 'getMe':
      return { id: 12345678, is_bot: true, first_name: 'Jarvis', username: 'fixture_bot' }
    case 'getUpdates':
      await delay(500)
      return updates.filter((update) => update.update_id >= (parameters.offset ?? 0))
    case 'sendMessage':
      return createMessage(1000 + sentMessages.push(parameters), parameters.text)
    case 'editMessageText':
    case 'editMessageReplyMarkup':
      return createMessage(parameters.message_id, parameters.text ?? '')
    default:
      return true
  }
}
