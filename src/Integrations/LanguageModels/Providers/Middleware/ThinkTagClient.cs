using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Reclassifies a leading <c>think</c> element as reasoning. Servers without a reasoning parser leave it in the text.</summary>
internal sealed class ThinkTagClient(IChatClient inner) : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var parser = new ThinkTagParser();
        await foreach (var update in base.GetStreamingResponseAsync(messages, options, cancellationToken))
        {
            if (parser.IsInAnswer)
            {
                yield return update;
                continue;
            }

            List<AIContent> contents = update.FinishReason is null ? [] : parser.Flush();
            foreach (var content in update.Contents)
            {
                contents.AddRange(content is TextContent text ? parser.Read(text.Text) : [content]);
            }

            if (contents.Count > 0 || update.FinishReason is not null)
            {
                update.Contents = contents;
                yield return update;
            }
        }
    }
}

/// <summary>Splits streamed text into reasoning and answer. A tag may arrive in several chunks. Use one instance per stream.</summary>
internal sealed class ThinkTagParser
{
    private const string OpenTag = "<think>";
    private const string CloseTag = "</think>";
    private string _pending = "";
    private bool _isThinking;

    public bool IsInAnswer { get; private set; }

    public List<AIContent> Read(string text)
    {
        _pending += text;
        if (!_isThinking)
        {
            var start = _pending.TrimStart();
            if (IsInAnswer || !start.StartsWith(OpenTag, StringComparison.Ordinal))
            {
                return !IsInAnswer && OpenTag.StartsWith(start, StringComparison.Ordinal) ? [] : Flush();
            }

            _isThinking = true;
            _pending = start[OpenTag.Length..];
        }

        var close = _pending.IndexOf(CloseTag, StringComparison.Ordinal);
        var length = close >= 0 ? close : Math.Max(0, _pending.Length - CloseTag.Length + 1);
        List<AIContent> contents = length > 0 ? [new TextReasoningContent(_pending[..length])] : [];
        _pending = _pending[length..];
        if (close >= 0)
        {
            _isThinking = false;
            _pending = _pending[CloseTag.Length..].TrimStart();
            contents.AddRange(Flush());
        }

        return contents;
    }

    /// <summary>Returns the text that was held back and stops looking for tags.</summary>
    public List<AIContent> Flush()
    {
        AIContent rest = _isThinking ? new TextReasoningContent(_pending) : new TextContent(_pending);
        List<AIContent> contents = _pending.Length > 0 ? [rest] : [];
        _pending = "";
        _isThinking = false;
        IsInAnswer = true;
        return contents;
    }
}
