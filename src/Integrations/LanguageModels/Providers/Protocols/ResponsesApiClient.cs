using System.ClientModel;
using System.ClientModel.Primitives;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;
using OpenAI.Responses;
using static Jarvis.Integrations.LanguageModels.ProviderJson;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Adapts OpenAI's SDK for the Responses API, without which its newest models cannot call tools.</summary>
internal sealed class ResponsesApiClient(HttpClient http, Uri endpoint, string model)
    : StreamingClient(CreateSdkClient(http, endpoint).AsIChatClient(model))
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var sdkOptions = AttemptParameters.ToStandardOptions(options);
        sdkOptions.RawRepresentationFactory = _ => CreateRequest(options);
        await foreach (var update in base.GetStreamingResponseAsync(messages, sdkOptions, cancellationToken))
        {
            // Nothing is streamed while the model thinks, so these events must not start the timeout between tokens.
            if (
                update.RawRepresentation
                is StreamingResponseCreatedUpdate
                    or StreamingResponseInProgressUpdate
                    or StreamingResponseOutputItemAddedUpdate
            )
            {
                continue;
            }

            var contents = update.Contents.Where(c => c is TextContent or TextReasoningContent);
            yield return new(ChatRole.Assistant, [.. contents]) { RawRepresentation = ReadChunk(update) };
        }
    }

    // Retries and timeouts are our middleware's.
    private static ResponsesClient CreateSdkClient(HttpClient http, Uri endpoint) =>
        new(
            new ApiKeyCredential(ProviderHeaders.PlaceholderKey),
            new ResponsesClientOptions
            {
                Endpoint = endpoint,
                Transport = new HttpClientPipelineTransport(http),
                RetryPolicy = new ClientRetryPolicy(maxRetries: 0),
                NetworkTimeout = Timeout.InfiniteTimeSpan,
                ClientLoggingOptions = new() { EnableLogging = false },
            }
        );

    private static CreateResponseOptions CreateRequest(ChatOptions? options)
    {
        // OpenAI stores responses by default. Without that, reasoning can only be sent back in encrypted form.
        var request = new CreateResponseOptions { StoredOutputEnabled = false };
        if (AttemptParameters.From(options).Replay is not ReasoningReplay.Omitted)
        {
            request.IncludedProperties.Add(IncludedResponseProperty.ReasoningEncryptedContent);
        }

        foreach (var tool in (options?.Tools ?? []).OfType<AIFunctionDeclaration>())
        {
            // The SDK's own conversion closes free-form objects, and strict mode makes every argument required.
            var schema = BinaryData.FromString(tool.JsonSchema.GetRawText());
            request.Tools.Add(new FunctionTool(tool.Name, schema, false) { FunctionDescription = tool.Description });
        }

        if (request.Tools.Count > 0 && options?.ToolMode is NoneChatToolMode)
        {
            request.ToolChoice = ResponseToolChoice.CreateNoneChoice();
        }

        return request;
    }

    private static ChatChunk? ReadChunk(ChatResponseUpdate update) =>
        update.RawRepresentation switch
        {
            StreamingResponseOutputItemDoneUpdate { Item: FunctionCallResponseItem call } done => new(
                [new(done.OutputIndex, call.CallId, call.FunctionName, call.FunctionArguments.ToString())],
                null,
                null
            ),
            StreamingResponseCompletedUpdate end => new([], update.FinishReason?.Value, ReadTokens(end.Response.Usage)),
            StreamingResponseIncompleteUpdate end => new(
                [],
                end.Response.IncompleteStatusDetails?.Reason?.ToString() ?? "incomplete",
                ReadTokens(end.Response.Usage)
            ),
            _ => null,
        };

    private static TokenCounts? ReadTokens(ResponseTokenUsage? usage)
    {
        if (usage is null)
        {
            return null;
        }

        var json = TryParse(ModelReaderWriter.Write(usage).ToString());
        var written = GetNumber(GetField(json, "input_tokens_details"u8), "cache_write_tokens"u8);
        return new(
            usage.InputTokenCount,
            usage.InputTokenDetails?.CachedTokenCount ?? 0,
            written,
            usage.OutputTokenCount
        );
    }
}
