using System.Text;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Buffers the updates of a response. Consecutive text is merged, because a long answer has thousands of updates of
/// several objects each.
/// </summary>
internal sealed class ModelReplyBuffer
{
    private readonly List<ChatResponseUpdate> _updates = [];
    private readonly StringBuilder _text = new();
    private ChatResponseUpdate? _currentTextUpdate;

    public bool HasText => _text.Length > 0 || _updates.Any(u => u.Text.Length > 0);

    public void Add(ChatResponseUpdate update)
    {
        if (
            update
            is not {
                FinishReason: null,
                Contents: [TextContent { Annotations: null, AdditionalProperties: null } content]
            }
        )
        {
            FlushText();
            _updates.Add(update);
            return;
        }

        if (_currentTextUpdate is null || _currentTextUpdate.MessageId != update.MessageId)
        {
            FlushText();
            _currentTextUpdate = new()
            {
                Role = update.Role,
                MessageId = update.MessageId,
                ResponseId = update.ResponseId,
                ModelId = update.ModelId,
            };
            _updates.Add(_currentTextUpdate);
        }

        _text.Append(content.Text);
    }

    public ChatResponse ToResponse()
    {
        FlushText();
        return _updates.ToChatResponse();
    }

    private void FlushText()
    {
        _currentTextUpdate?.Contents.Add(new TextContent(_text.ToString()));
        _text.Clear();
        _currentTextUpdate = null;
    }
}
