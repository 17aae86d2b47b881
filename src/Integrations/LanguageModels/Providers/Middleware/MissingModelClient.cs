using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Turns "not found" into an error that names the available models, if the server's list lacks the requested one.</summary>
internal sealed class MissingModelClient(IChatClient inner, ModelProvider provider, string model)
    : StreamingClient(inner)
{
    private const int MaxSuggestions = 8;

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        await using var updates = base.GetStreamingResponseAsync(messages, options, cancellationToken)
            .GetAsyncEnumerator(cancellationToken);
        while (true)
        {
            try
            {
                if (!await updates.MoveNextAsync())
                {
                    yield break;
                }
            }
            catch (ProviderException e) when (IsNotFound(e))
            {
                if (await ExplainAsync(e, cancellationToken) is { } explained)
                {
                    throw explained;
                }

                throw;
            }

            yield return updates.Current;
        }
    }

    // OpenRouter answers 400.
    private static bool IsNotFound(ProviderException e) =>
        e.Status is 404 || e.Status is 400 && e.Message.Contains("not a valid model", StringComparison.Ordinal);

    private async Task<ProviderException?> ExplainAsync(ProviderException failure, CancellationToken cancellationToken)
    {
        IReadOnlyList<AvailableModel> available;
        try
        {
            available = await provider.ListModelsAsync(cancellationToken);
        }
        catch (ProviderException)
        {
            return null;
        }

        if (available.Count == 0 || available.Any(candidate => candidate.Matches(model)))
        {
            return null;
        }

        var similar = available
            .OrderByDescending(candidate => candidate.Id.AsSpan().CommonPrefixLength(model))
            .Take(MaxSuggestions)
            .Select(candidate => candidate.Id);
        return new(
            provider.Name,
            ProviderErrorKind.Model,
            $"{provider.Name} does not offer the model {model}: it was retired, or the name is wrong. "
                + $"Available models include {string.Join(", ", similar)}. "
                + $"Choose one in Settings → Models, or in the configuration.",
            failure.Status
        );
    }
}
