using System.Runtime.CompilerServices;
using System.Text.Json;
using Google.GenAI;
using Google.GenAI.Types;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Adapts Google's SDK. A thought signature is stored with its tool call. The SDK gives calls of other models a placeholder.
/// </summary>
internal sealed class GeminiClient(HttpClient http, Uri address, string model)
    : StreamingClient(CreateSdkClient(http, address).AsIChatClient(model))
{
    // The name includes the model, because no other model may get the signature.
    private readonly string _signatureKey = $"thought_signature:{model}";

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var sdkOptions = AttemptParameters.ToStandardOptions(options);
        sdkOptions.Tools = options?.Tools;
        sdkOptions.ToolMode = options?.ToolMode;
        var signed = messages
            .Where(message => message.Contents.Count > 0)
            .Select(message => new ChatMessage(message.Role, [.. message.Contents.SelectMany(AddSignature)]));
        var callCount = 0;
        await foreach (var update in base.GetStreamingResponseAsync(signed, sdkOptions, cancellationToken))
        {
            // The last update only repeats the usage.
            if (update.RawRepresentation is not GenerateContentResponse response)
            {
                continue;
            }

            var candidate = response.Candidates?.FirstOrDefault();
            var calls = (candidate?.Content?.Parts ?? []).Where(part => part.FunctionCall is not null);
            var isBlocked = response.PromptFeedback?.BlockReason is not null;
            var chunk = new ChatChunk(
                [.. calls.Select(part => ReadCall(callCount++, part))],
                isBlocked ? "content_filter" : candidate?.FinishReason?.Value,
                ReadTokens(response.UsageMetadata)
            );
            yield return new(ChatRole.Assistant, [new TextContent(update.Text)]) { RawRepresentation = chunk };
        }
    }

    // Every setting that the SDK would otherwise read from the environment is given here. Retries are our middleware's.
    private static Client CreateSdkClient(HttpClient http, Uri address) =>
        new(
            enterprise: false,
            vertexAI: false,
            apiKey: ProviderHeaders.PlaceholderKey,
            httpOptions: new()
            {
                BaseUrl = address.GetLeftPart(UriPartial.Authority),
                RetryOptions = new() { Attempts = 1 },
            },
            clientOptions: new() { HttpClientFactory = () => http }
        );

    private IEnumerable<AIContent> AddSignature(AIContent content) =>
        content is FunctionCallContent call && RawArguments.GetProperty(call, _signatureKey) is { } signature
            ? [call, new TextReasoningContent("") { ProtectedData = signature }]
            : [content];

    private ChatChunkCall ReadCall(int index, Part part)
    {
        var call = part.FunctionCall!;
        return new(index, call.Id, call.Name, JsonSerializer.Serialize(call.Args ?? []))
        {
            Extra = part.ThoughtSignature is { } signature
                ? KeyValuePair.Create(_signatureKey, Convert.ToBase64String(signature))
                : null,
        };
    }

    private static TokenCounts? ReadTokens(GenerateContentResponseUsageMetadata? usage) =>
        usage is null
            ? null
            : new(
                usage.PromptTokenCount ?? 0,
                usage.CachedContentTokenCount ?? 0,
                0,
                (usage.CandidatesTokenCount ?? 0) + (usage.ThoughtsTokenCount ?? 0)
            );
}
