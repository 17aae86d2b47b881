using System.Text;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent;

/// <summary>What came of a reply so far. Text that comes one piece after another is kept as one: a long answer has thousands of them,
/// and each is several objects.</summary>
internal sealed class ReplyParts
{
    private readonly List<ChatResponseUpdate> _all = [];
    private readonly StringBuilder _text = new();
    private ChatResponseUpdate? _open;

    public bool HasText => _text.Length > 0 || _all.Any(u => u.Text.Length > 0);

    public void Add(ChatResponseUpdate update)
    {
        if (
            update
            is not {
                FinishReason: null,
                Contents: [TextContent { Annotations: null, AdditionalProperties: null } piece]
            }
        )
        {
            Close();
            _all.Add(update);
            return;
        }

        if (_open is null || _open.MessageId != update.MessageId)
        {
            Close();
            _open = new()
            {
                Role = update.Role,
                MessageId = update.MessageId,
                ResponseId = update.ResponseId,
                ModelId = update.ModelId,
            };
            _all.Add(_open);
        }

        _text.Append(piece.Text);
    }

    public ChatResponse Whole()
    {
        Close();
        return _all.ToChatResponse();
    }

    private void Close()
    {
        _open?.Contents.Add(new TextContent(_text.ToString()));
        _text.Clear();
        _open = null;
    }
}
