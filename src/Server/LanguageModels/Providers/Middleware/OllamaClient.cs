using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.LanguageModels.Providers.Middleware;

/// <summary>
/// Asks Ollama whether the model is loaded. Ollama aborts a load when the client disconnects, so a model that loads more slowly
/// than the first-token timeout would never answer. It also reports the real context size only for a loaded model.
/// </summary>
/// <param name="inner">The chat client.</param>
/// <param name="needsLoading">Queries the server and records the context size. False if the server is not Ollama.</param>
internal sealed class OllamaClient(IChatClient inner, Func<CancellationToken, Task<bool>> needsLoading)
    : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var isLoading = await needsLoading(cancellationToken);
        if (isLoading)
        {
            options = options?.Clone() ?? new();
            (options.AdditionalProperties ??= [])[TimeoutClient.ModelIsLoading] = true;
        }

        await foreach (var update in base.GetStreamingResponseAsync(messages, options, cancellationToken))
        {
            if (isLoading)
            {
                isLoading = false;
                await needsLoading(cancellationToken);
            }

            yield return update;
        }
    }
}
