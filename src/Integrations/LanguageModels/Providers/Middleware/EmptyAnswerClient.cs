using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Fails an answer that has neither text nor tool calls, so that the next model is asked.</summary>
internal sealed class EmptyAnswerClient(IChatClient inner, string provider, ModelCard model) : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var hasAnswer = false;
        var hasReasoning = false;
        ChatFinishReason? finish = null;
        await foreach (var update in base.GetStreamingResponseAsync(messages, options, cancellationToken))
        {
            hasAnswer = hasAnswer || update.Contents.Any(IsAnswer);
            if (!hasAnswer)
            {
                hasReasoning |= update.Contents.Any(content => content is TextReasoningContent);
                finish ??= update.FinishReason;
                // Leading white space would count as output and prevent the fallback.
                update.Contents = [.. update.Contents.Where(content => content is not TextContent)];
            }

            if (update.Contents.Count > 0 || update.FinishReason is not null)
            {
                yield return update;
            }
        }

        if (!hasAnswer)
        {
            var reason = Explain(finish, hasReasoning, options?.MaxOutputTokens ?? model.MaxOutputTokens);
            throw new ProviderException(
                provider,
                ProviderErrorKind.Empty,
                $"{provider} returned an empty answer: {reason}"
            );
        }
    }

    private static bool IsAnswer(AIContent content) =>
        content is FunctionCallContent || content is TextContent text && !string.IsNullOrWhiteSpace(text.Text);

    private static string Explain(ChatFinishReason? finish, bool hasReasoning, int limit)
    {
        if (finish == ChatFinishReason.ContentFilter)
        {
            return "the provider's content filter withheld it.";
        }

        if (finish == ChatFinishReason.Length)
        {
            var spent = hasReasoning ? "while thinking" : "before writing any text";
            return $"the model reached its limit of {limit} output tokens {spent}. "
                + $"Turn thinking off or raise the limit in Settings → Models.";
        }

        return hasReasoning
            ? "the model stopped after thinking. Try turning thinking off in Settings → Models."
            : "the model stopped without writing any text.";
    }
}
