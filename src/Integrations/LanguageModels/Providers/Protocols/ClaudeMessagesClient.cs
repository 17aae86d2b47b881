using System.Runtime.CompilerServices;
using System.Text.Json;
using Anthropic;
using Anthropic.Core;
using Anthropic.Models.Messages;
using Anthropic.Models.Models;
using Microsoft.Extensions.AI;
using static Jarvis.Integrations.LanguageModels.ProviderJson;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Adapts Anthropic's SDK. Adds cache marks and thinking parameters to requests, and takes tool calls from the raw events, because
/// the safety gate needs their arguments exactly as the model wrote them.
/// </summary>
internal sealed class ClaudeMessagesClient(HttpClient http, Uri root, ModelCard model)
    : StreamingClient(CreateSdkClient(http, root).AsIChatClient(model.Id, model.MaxOutputTokens))
{
    public static async Task<HttpResponseMessage> ListModelsAsync(
        HttpClient http,
        Uri root,
        CancellationToken cancellationToken
    )
    {
        var response = await CreateSdkClient(http, root)
            .WithRawResponse.Models.List(new ModelListParams { Limit = ModelListing.MaxModels }, cancellationToken);
        return response.RawMessage;
    }

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var sdkOptions = new ChatOptions { RawRepresentationFactory = _ => CreateRequest(options) };
        var marked = AddCacheMarks(messages);
        await foreach (var update in base.GetStreamingResponseAsync(marked, sdkOptions, cancellationToken))
        {
            List<AIContent> contents =
            [
                .. update.Contents.Where(c => c is TextContent { Text.Length: > 0 } or TextReasoningContent),
            ];
            if (contents.Count > 0)
            {
                yield return new(ChatRole.Assistant, contents);
            }
            else if (update.RawRepresentation is RawMessageStreamEvent raw && ReadChunk(raw.Json) is { } chunk)
            {
                yield return new() { RawRepresentation = chunk };
            }
        }
    }

    // Every setting that the SDK would otherwise read from the environment is given here. Retries and timeouts are our middleware's.
    private static AnthropicClient CreateSdkClient(HttpClient http, Uri root) =>
        new(
            new ClientOptions
            {
                HttpClient = http,
                BaseUrl = root.AbsoluteUri.TrimEnd('/'),
                ApiKey = ProviderHeaders.PlaceholderKey,
                MaxRetries = 0,
                Timeout = Timeout.InfiniteTimeSpan,
                StreamIdleTimeout = Timeout.InfiniteTimeSpan,
                OpenTelemetry = false,
            }
        );

    // Four cache marks, the API's maximum: the tools, the system prompt, the question and the newest message.
    private MessageCreateParams CreateRequest(ChatOptions? options)
    {
        var request = new MessageCreateParams
        {
            Model = model.Id,
            MaxTokens = options?.MaxOutputTokens ?? model.MaxOutputTokens,
            Messages = [],
            CacheControl = new CacheControlEphemeral(),
        };
        var tools = (options?.Tools ?? []).OfType<AIFunctionDeclaration>().Select(CreateTool).ToList();
        if (tools.Count > 0)
        {
            tools[^1] = tools[^1] with { CacheControl = new CacheControlEphemeral() };
            request = request with
            {
                Tools = [.. tools.Select(tool => new ToolUnion(tool))],
                ToolChoice =
                    options?.ToolMode is NoneChatToolMode
                        ? new ToolChoice(new ToolChoiceNone())
                        : new ToolChoice(new ToolChoiceAuto()),
            };
        }

        return AttemptParameters.From(options).Thinking switch
        {
            ThinkingControl.Disabled => request with { Thinking = new ThinkingConfigDisabled() },
            ThinkingControl.BetweenTools => request with { Thinking = new ThinkingConfigBetweenTools() },
            ThinkingControl.LowEffort => request with { OutputConfig = new() { Effort = Effort.Low } },
            _ => request,
        };
    }

    // The SDK's own conversion rewrites schemas: it moves bounds into descriptions and closes free-form objects.
    private static Tool CreateTool(AIFunctionDeclaration tool) =>
        new()
        {
            Name = tool.Name,
            Description = tool.Description,
            InputSchema = InputSchema.FromRawUnchecked(
                tool.JsonSchema.EnumerateObject().ToDictionary(property => property.Name, property => property.Value)
            ),
        };

    private static List<ChatMessage> AddCacheMarks(IEnumerable<ChatMessage> messages) =>
        [
            .. messages.Select(
                (message, index) =>
                {
                    // A question has two texts. The second one, the cluster's current state, is gone in the next turn.
                    var isMarked =
                        message.Role == ChatRole.System && index == 0
                        || message.Role == ChatRole.User && message.Contents is [TextContent, TextContent];
                    return isMarked && message.Contents is [TextContent first, ..]
                        ? new ChatMessage(
                            message.Role,
                            [
                                new TextContent(first.Text).WithCacheControl(new CacheControlEphemeral()),
                                .. message.Contents.Skip(1),
                            ]
                        )
                        : message;
                }
            ),
        ];

    private static ChatChunk? ReadChunk(JsonElement json)
    {
        var delta = GetField(json, "delta"u8);
        var block = GetField(json, "content_block"u8);
        var index = (int)GetNumber(json, "index"u8);
        return GetText(json, "type"u8) switch
        {
            "message_start" => new([], null, ReadTokens(GetField(GetField(json, "message"u8), "usage"u8))),
            "message_delta" => new(
                [],
                GetText(delta, "stop_reason"u8),
                new(0, 0, 0, GetNumber(GetField(json, "usage"u8), "output_tokens"u8))
            ),
            "content_block_start" when GetText(block, "type"u8) is "tool_use" => new(
                [new(index, GetText(block, "id"u8), GetText(block, "name"u8), null)],
                null,
                null
            ),
            "content_block_delta" when GetText(delta, "partial_json"u8) is { } arguments => new(
                [new(index, null, null, arguments)],
                null,
                null
            ),
            _ => null,
        };
    }

    private static TokenCounts ReadTokens(JsonElement usage)
    {
        var read = GetNumber(usage, "cache_read_input_tokens"u8);
        var written = GetNumber(usage, "cache_creation_input_tokens"u8);
        return new(GetNumber(usage, "input_tokens"u8) + read + written, read, written, 0);
    }
}
