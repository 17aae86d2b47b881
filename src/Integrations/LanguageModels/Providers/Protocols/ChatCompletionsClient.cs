using System.ClientModel;
using System.ClientModel.Primitives;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.AI;
using OpenAI;
using OpenAI.Chat;
using static Jarvis.Integrations.LanguageModels.ProviderJson;
using ChatMessage = Microsoft.Extensions.AI.ChatMessage;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Adapts OpenAI's SDK to every server with that API. Adds their parameters to requests, and takes tool calls from the raw updates,
/// because the safety gate needs their arguments exactly as the model wrote them.
/// </summary>
internal sealed class ChatCompletionsClient(HttpClient http, Uri endpoint, string model)
    : StreamingClient(CreateSdkClient(http, endpoint, model).AsIChatClient())
{
    private const decimal MaxBilledDollars = 1_000;

    // Gemini's thought signature. The name includes the model, because no other model may get it.
    private readonly string _extraContent = $"extra_content:{model}";

    /// <summary>Asks OpenRouter to cache the prompt.</summary>
    public bool RequestsCaching { get; init; }

    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        var details = new ReasoningDetails();
        var sdkOptions = new ChatOptions { RawRepresentationFactory = _ => CreateRequest(options) };
        var prepared = Prepare([.. messages], AttemptParameters.From(options).Replay);
        await foreach (var update in base.GetStreamingResponseAsync(prepared, sdkOptions, cancellationToken))
        {
            // The last update repeats the tool calls in parsed form.
            if (update.RawRepresentation is not StreamingChatCompletionUpdate raw)
            {
                continue;
            }

            var field = ReadField(ref raw.Patch, ChunkNormalizer.ReasoningFieldPath);
            List<AIContent> contents =
            [
                .. update
                    .Contents.OfType<TextReasoningContent>()
                    .Where(reasoning => reasoning.Text.Length > 0)
                    .Select(reasoning => PlainReasoning.Create(reasoning.Text, field.ToString())),
                .. update.Contents.OfType<TextContent>().Where(text => text.Text.Length > 0),
            ];
            var chunk = ReadChunk(raw);
            details.Add(ReadField(ref raw.Patch, ChunkNormalizer.ReasoningDetailsPath));
            if (chunk?.Finish is not null && details.Take() is { } signed)
            {
                contents.Add(signed);
            }

            yield return new(ChatRole.Assistant, contents) { RawRepresentation = chunk };
        }
    }

    // Retries and timeouts are our middleware's.
    private static ChatClient CreateSdkClient(HttpClient http, Uri endpoint, string model) =>
        new(
            model,
            new ApiKeyCredential(ProviderHeaders.PlaceholderKey),
            new OpenAIClientOptions
            {
                Endpoint = endpoint,
                Transport = new HttpClientPipelineTransport(http),
                RetryPolicy = new ClientRetryPolicy(maxRetries: 0),
                NetworkTimeout = Timeout.InfiniteTimeSpan,
                ClientLoggingOptions = new() { EnableLogging = false },
            }
        );

    private ChatCompletionOptions CreateRequest(ChatOptions? options)
    {
        var request = new ChatCompletionOptions { Temperature = options?.Temperature, TopP = options?.TopP };
        if (RequestsCaching)
        {
            request.Patch.Set("$.cache_control"u8, BinaryData.FromString("""{"type":"ephemeral"}"""));
        }

        foreach (var tool in (options?.Tools ?? []).OfType<AIFunctionDeclaration>())
        {
            // The SDK's own conversion closes free-form objects.
            var schema = BinaryData.FromString(tool.JsonSchema.GetRawText());
            request.Tools.Add(ChatTool.CreateFunctionTool(tool.Name, tool.Description, schema));
        }

        if (request.Tools.Count > 0)
        {
            request.ToolChoice =
                options?.ToolMode is NoneChatToolMode
                    ? ChatToolChoice.CreateNoneChoice()
                    : ChatToolChoice.CreateAutoChoice();
        }

        var (thinking, usesMaxCompletionTokens) = AttemptParameters.From(options);
        if (usesMaxCompletionTokens)
        {
            request.MaxOutputTokenCount = options?.MaxOutputTokens;
        }
        else if (options?.MaxOutputTokens is { } limit)
        {
            // Ollama ignores the newer name that the SDK sends.
            request.Patch.Set("$.max_tokens"u8, limit);
        }

        if (thinking is ThinkingControl.Disabled or ThinkingControl.DisabledAndTemplate or ThinkingControl.LowEffort)
        {
            request.ReasoningEffortLevel =
                thinking is ThinkingControl.LowEffort ? ChatReasoningEffortLevel.Low : ChatReasoningEffortLevel.None;
        }

        if (thinking is ThinkingControl.Template or ThinkingControl.DisabledAndTemplate)
        {
            request.Patch.Set("$.chat_template_kwargs"u8, BinaryData.FromString("""{"enable_thinking":false}"""));
        }

        if (thinking is ThinkingControl.TypeDisabled)
        {
            request.Patch.Set("$.thinking"u8, BinaryData.FromString("""{"type":"disabled"}"""));
        }

        return request;
    }

    private List<ChatMessage> Prepare(List<ChatMessage> messages, ReasoningReplay replay)
    {
        // DeepSeek and Kimi also require the field on messages that Jarvis or another model wrote.
        var usesContentField = messages
            .SelectMany(message => message.Contents.OfType<TextReasoningContent>())
            .Any(reasoning => PlainReasoning.GetField(reasoning) is PlainReasoning.ContentField);
        if (usesContentField && replay is ReasoningReplay.AsReceived)
        {
            replay = ReasoningReplay.Required;
        }

        List<ChatMessage> prepared = [];
        foreach (var message in messages)
        {
            if (message.Role == ChatRole.Assistant)
            {
                var assistant = CreateAssistantMessage(message);
                AddReasoning(assistant, message, replay);
                prepared.Add(new(message.Role, message.Contents) { RawRepresentation = assistant });
            }
            else if (message.Role == ChatRole.User && prepared is [.., var previous] && previous.Role == ChatRole.User)
            {
                // Some chat templates reject two user messages in a row.
                prepared[^1] = JoinTexts([.. previous.Contents, .. message.Contents]);
            }
            else
            {
                prepared.Add(message.Role == ChatRole.User ? JoinTexts(message.Contents) : message);
            }
        }

        return prepared;
    }

    // Ollama turns each text into a message of its own.
    private static ChatMessage JoinTexts(IList<AIContent> contents)
    {
        var text = string.Join("\n\n", contents.OfType<TextContent>().Select(part => part.Text));
        return new(ChatRole.User, [.. contents.Where(part => part is not TextContent), new TextContent(text)]);
    }

    private AssistantChatMessage CreateAssistantMessage(ChatMessage message)
    {
        var calls = message.Contents.OfType<FunctionCallContent>().Select(CreateToolCall).ToList();
        if (calls.Count == 0)
        {
            return new(message.Text);
        }

        var assistant = new AssistantChatMessage(calls);
        if (message.Text.Length > 0)
        {
            assistant.Content.Add(ChatMessageContentPart.CreateTextPart(message.Text));
        }

        return assistant;
    }

    private static void AddReasoning(AssistantChatMessage assistant, ChatMessage message, ReasoningReplay replay)
    {
        var parts = message.Contents.OfType<TextReasoningContent>().ToList();
        if (assistant.ToolCalls.Count > 0 && parts.Find(part => part.ProtectedData is not null) is { } signed)
        {
            assistant.Patch.Set("$.reasoning_details"u8, BinaryData.FromString(signed.ProtectedData!));
            return;
        }

        var text = string.Concat(parts.Select(part => part.Text));
        var field = replay switch
        {
            ReasoningReplay.Required => PlainReasoning.ContentField,
            ReasoningReplay.AsReceived => parts.Select(PlainReasoning.GetField).OfType<string>().FirstOrDefault(),
            _ => null,
        };
        if (field is not null)
        {
            var json = JsonValue.Create(text.Length > 0 ? text : PlainReasoning.Placeholder).ToJsonString();
            assistant.Patch.Set(Encoding.UTF8.GetBytes($"$.{field}"), BinaryData.FromString(json));
        }
    }

    private ChatToolCall CreateToolCall(FunctionCallContent call)
    {
        // As the model wrote them, so that the server's prompt cache still matches.
        var arguments = RawArguments.GetBytes(call) is { } raw
            ? BinaryData.FromBytes(raw)
            : BinaryData.FromString("{}");
        var toolCall = ChatToolCall.CreateFunctionToolCall(call.CallId, call.Name, arguments);
        if (RawArguments.GetProperty(call, _extraContent) is { } extra)
        {
            toolCall.Patch.Set("$.extra_content"u8, BinaryData.FromString(extra));
        }

        return toolCall;
    }

    private ChatChunk? ReadChunk(StreamingChatCompletionUpdate raw)
    {
        var reason = ReadField(ref raw.Patch, ChunkNormalizer.FinishReasonPath);
        var finish = reason.ValueKind is JsonValueKind.String ? reason.GetString() : null;
        var tokenCounts = raw.Usage is { } usage ? ReadTokens(usage) : null;
        return raw.ToolCallUpdates.Count > 0 || finish is not null || tokenCounts is not null
            ? new([.. raw.ToolCallUpdates.Select(ReadCall)], finish, tokenCounts)
            : null;
    }

    private static TokenCounts ReadTokens(ChatTokenUsage usage)
    {
        var json = TryParse(ModelReaderWriter.Write(usage).ToString());
        var details = GetField(json, "prompt_tokens_details"u8);
        return new(
            usage.InputTokenCount,
            // DeepSeek has a field of its own.
            Math.Max(GetNumber(details, "cached_tokens"u8), GetNumber(json, "prompt_cache_hit_tokens"u8)),
            GetNumber(details, "cache_write_tokens"u8),
            // Gemini counts thinking only in the total.
            Math.Max(usage.OutputTokenCount, usage.TotalTokenCount - usage.InputTokenCount)
        )
        {
            BilledMicros = ReadMicros(GetField(json, "cost"u8)),
        };
    }

    private static long ReadMicros(JsonElement dollars) =>
        dollars.ValueKind is JsonValueKind.Number && dollars.TryGetDecimal(out var value)
            ? (long)Math.Ceiling(Math.Clamp(value, 0, MaxBilledDollars) * 1_000_000)
            : 0;

    private ChatChunkCall ReadCall(StreamingChatToolCallUpdate call)
    {
        var arguments = call.FunctionArgumentsUpdate is { IsEmpty: false } text ? text.ToString() : null;
        return new(call.Index, call.ToolCallId, call.FunctionName, arguments)
        {
            Extra = ReadField(ref call.Patch, "$.extra_content"u8) is { ValueKind: JsonValueKind.Object } extra
                ? KeyValuePair.Create(_extraContent, extra.GetRawText())
                : null,
        };
    }

    private static JsonElement ReadField(ref JsonPatch patch, ReadOnlySpan<byte> path) =>
        patch.TryGetJson(path, out var json) ? JsonElement.Parse(json.Span) : default;
}
