using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.LanguageModels.Providers.Middleware;

/// <summary>Adjusts requests to Ollama, and records the context size, which Ollama reports only for a loaded model.</summary>
internal sealed class OllamaClient(IChatClient inner, OllamaServer server, ModelProvider provider)
    : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var isLoading = false;
        if (await server.GetLoadedModelsAsync(cancellationToken) is { } loaded)
        {
            options = options?.Clone() ?? new();
            // Ollama sets missing values to 1.0, instead of the model's own.
            (options.Temperature, options.TopP) = await server.GetSamplingAsync(cancellationToken);
            // Ollama ignores tool_choice.
            options.Tools = options.ToolMode is NoneChatToolMode ? null : options.Tools;
            // Ollama aborts a load when the client disconnects, so a model that loads slowly would never answer.
            isLoading = provider.RecordListing(loaded) is null;
            if (isLoading)
            {
                (options.AdditionalProperties ??= [])[TimeoutClient.ModelIsLoading] = true;
            }
        }

        await foreach (var update in base.GetStreamingResponseAsync(messages, options, cancellationToken))
        {
            if (isLoading)
            {
                isLoading = false;
                provider.RecordListing(await server.GetLoadedModelsAsync(cancellationToken) ?? []);
            }

            yield return update;
        }
    }
}
