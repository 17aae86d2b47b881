using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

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
        var sent = messages as IReadOnlyList<ChatMessage> ?? [.. messages];
        var isLoading = false;
        if (await server.GetLoadedModelsAsync(cancellationToken) is { } loaded)
        {
            var model = await server.GetModelAsync(cancellationToken);
            // Ollama drops the image without an error, and the model would make up a description.
            if (model.IsTextOnly && sent.Any(message => message.Contents.Any(content => content is DataContent)))
            {
                throw new ProviderException(
                    provider.Name,
                    ProviderErrorKind.Refused,
                    $"{provider.Name} has no image input with {provider.Settings.Model}. {ProviderErrors.ChooseVisionModel}"
                );
            }

            options = options?.Clone() ?? new();
            // Ollama sets missing values to 1.0, instead of the model's own.
            options.Temperature = model.Temperature;
            options.TopP = model.TopP;
            // Ollama ignores tool_choice.
            options.Tools = options.ToolMode is NoneChatToolMode ? null : options.Tools;
            // Ollama aborts a load when the client disconnects, so a model that loads slowly would never answer.
            isLoading = provider.RecordListing(loaded) is null;
            if (isLoading)
            {
                (options.AdditionalProperties ??= [])[TimeoutClient.ModelIsLoading] = true;
            }
        }

        await foreach (var update in base.GetStreamingResponseAsync(sent, options, cancellationToken))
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
