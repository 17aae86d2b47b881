using System.IO.Pipelines;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.Extensions.AI;

namespace Jarvis.Server.Agent.Providers;

/// <summary>What a chunk of an answer says besides its text.</summary>
internal sealed record ChatChunk(IReadOnlyList<ChatChunkCall> Calls, string? Finish, Tokens? Tokens);

/// <summary>A part of a call; its place tells which one goes on.</summary>
internal readonly record struct ChatChunkCall(int Place, string? Id, string? Name, string? Arguments);

/// <summary>OpenAI's chat API, as all who took it over understand it. Its maker's client needs 6.7 KB of memory for each piece of an answer,
/// and all who wait for another then wait for the collector.</summary>
internal sealed class ChatCompletions(HttpClient http, Uri endpoint, string key, string model, bool isOpenAi) : IChatClient
{
    private static readonly JsonWriterOptions Plain = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };
    private readonly Uri _address = new UriBuilder(endpoint) { Path = $"{endpoint.AbsolutePath.TrimEnd('/')}/chat/completions" }.Uri;

    public Task<ChatResponse> GetResponseAsync(IEnumerable<ChatMessage> messages, ChatOptions? options = null, CancellationToken cancellationToken = default) =>
        GetStreamingResponseAsync(messages, options, cancellationToken).ToChatResponseAsync(cancellationToken);

    /// <summary>One update for each chunk; what is no text is a <see cref="ChatChunk"/> in its raw representation.</summary>
    public async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages, ChatOptions? options = null, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        using var response = await SendAsync(Body(messages, options ?? new()), cancellationToken);
        await foreach (var item in SseParser.Create(await response.Content.ReadAsStreamAsync(cancellationToken), Read).EnumerateAsync(cancellationToken))
        {
            if (item.Data is not { } update) yield break;
            yield return update;
        }
    }

    public object? GetService(Type serviceType, object? serviceKey = null) => null;

    public void Dispose()
    {
        // The way to the server is its provider's.
    }

    private async Task<HttpResponseMessage> SendAsync(HttpContent body, CancellationToken cancellationToken)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, _address) { Content = body };
        if (key.Length > 0) request.Headers.Authorization = new("Bearer", key);
        var response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
        // An answer holds its request for as long as it flows.
        request.Content = null;
        return response;
    }

    private StreamContent Body(IEnumerable<ChatMessage> messages, ChatOptions options)
    {
        // Its memory is used again as soon as it is sent, long before the model answers.
        var body = new Pipe();
        using var json = new Utf8JsonWriter(body.Writer, Plain);
        json.WriteStartObject();
        json.WriteStartArray("messages"u8);
        foreach (var message in messages) Write(json, message);
        json.WriteEndArray();
        json.WriteString("model"u8, model);
        json.WriteBoolean("stream"u8, true);
        json.WriteStartObject("stream_options"u8);
        json.WriteBoolean("include_usage"u8, true);
        json.WriteEndObject();
        if (options.Tools is { Count: > 0 } tools)
        {
            json.WriteStartArray("tools"u8);
            foreach (var tool in tools.OfType<AIFunctionDeclaration>()) Write(json, tool);
            json.WriteEndArray();
            json.WriteString("tool_choice"u8, options.ToolMode is NoneChatToolMode ? "none"u8 : "auto"u8);
        }

        // OpenAI has a newer name for it, which others do not read.
        if (options.MaxOutputTokens is { } most) json.WriteNumber(isOpenAi ? "max_completion_tokens"u8 : "max_tokens"u8, most);
        json.WriteEndObject();
        json.Flush();
        body.Writer.Complete();
        return new(body.Reader.AsStream()) { Headers = { ContentType = new("application/json"), ContentLength = json.BytesCommitted } };
    }

    private static void Write(Utf8JsonWriter json, AIFunctionDeclaration tool)
    {
        json.WriteStartObject();
        json.WriteString("type"u8, "function"u8);
        json.WriteStartObject("function"u8);
        json.WriteString("name"u8, tool.Name);
        json.WriteString("description"u8, tool.Description);
        json.WritePropertyName("parameters"u8);
        json.WriteRawValue(JsonMarshal.GetRawUtf8Value(tool.JsonSchema), skipInputValidation: true);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    private static void Write(Utf8JsonWriter json, ChatMessage message)
    {
        // Each result is a message of its own.
        foreach (var result in message.Contents.OfType<FunctionResultContent>())
        {
            json.WriteStartObject();
            json.WriteString("role"u8, "tool"u8);
            json.WriteString("tool_call_id"u8, result.CallId);
            json.WriteString("content"u8, result.Result?.ToString() ?? "");
            json.WriteEndObject();
        }

        if (message.Role == ChatRole.Tool) return;
        json.WriteStartObject();
        json.WriteString("role"u8, message.Role.Value);
        var calls = message.Contents.OfType<FunctionCallContent>().ToList();
        var said = message.Contents.Where(c => c is TextContent or DataContent).ToList();
        if (said.Count > 1 && message.Role != ChatRole.Assistant) WriteParts(json, said);
        else if (said.Count > 0 || calls.Count == 0) json.WriteString("content"u8, message.Text);
        if (calls.Count > 0)
        {
            json.WriteStartArray("tool_calls"u8);
            foreach (var call in calls) Write(json, call);
            json.WriteEndArray();
        }

        json.WriteEndObject();
    }

    private static void WriteParts(Utf8JsonWriter json, IEnumerable<AIContent> said)
    {
        json.WriteStartArray("content"u8);
        foreach (var part in said)
        {
            json.WriteStartObject();
            json.WriteString("type"u8, part is DataContent ? "image_url"u8 : "text"u8);
            if (part is DataContent picture)
            {
                json.WriteStartObject("image_url"u8);
                json.WriteString("url"u8, picture.Uri);
                json.WriteEndObject();
            }
            else
            {
                json.WriteString("text"u8, ((TextContent)part).Text);
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
    }

    private static void Write(Utf8JsonWriter json, FunctionCallContent call)
    {
        json.WriteStartObject();
        json.WriteString("id"u8, call.CallId);
        json.WriteString("type"u8, "function"u8);
        json.WriteStartObject("function"u8);
        json.WriteString("name"u8, call.Name);
        // As the model wrote them, so that what the server remembers of the conversation still fits.
        if (RawArguments.Of(call) is { } raw) json.WriteString("arguments"u8, raw.Span);
        else json.WriteString("arguments"u8, "{}"u8);
        json.WriteEndObject();
        json.WriteEndObject();
    }

    /// <summary>Null at the end.</summary>
    private static ChatResponseUpdate? Read(string kind, ReadOnlySpan<byte> data)
    {
        if (data.SequenceEqual("[DONE]"u8)) return null;
        var reader = new Utf8JsonReader(data);
        using var document = JsonDocument.ParseValue(ref reader);
        var chunk = document.RootElement;
        // Some tell of it and then end as if all had been said.
        if (Of(chunk, "error"u8).ValueKind is JsonValueKind.Object or JsonValueKind.String) throw new InvalidDataException("The server failed within its answer.");
        var choice = Of(chunk, "choices"u8) is { ValueKind: JsonValueKind.Array } choices && choices.GetArrayLength() > 0 ? choices[0] : default;
        var delta = Of(choice, "delta"u8);
        var update = new ChatResponseUpdate { Role = ChatRole.Assistant, Contents = new List<AIContent>(1) };
        // Its thoughts have two names.
        if ((Text(delta, "reasoning_content"u8) ?? Text(delta, "reasoning"u8)) is { Length: > 0 } thought) update.Contents.Add(new TextReasoningContent(thought));
        if (Text(delta, "content"u8) is { Length: > 0 } text) update.Contents.Add(new TextContent(text));
        var calls = Of(delta, "tool_calls"u8) is { ValueKind: JsonValueKind.Array } several ? several.EnumerateArray().Select(CallOf).ToList() : null;
        var (finish, tokens) = (Text(choice, "finish_reason"u8), TokensOf(Of(chunk, "usage"u8)));
        if (calls is { Count: > 0 } || finish is not null || tokens is not null) update.RawRepresentation = new ChatChunk(calls ?? [], finish, tokens);
        return update;
    }

    private static ChatChunkCall CallOf(JsonElement call, int i)
    {
        var (function, place) = (Of(call, "function"u8), Of(call, "index"u8));
        var arguments = Of(function, "arguments"u8);
        return new(
            place.ValueKind is JsonValueKind.Number ? place.GetInt32() : i, Text(call, "id"u8), Text(function, "name"u8),
            arguments.ValueKind switch { JsonValueKind.String => arguments.GetString(), JsonValueKind.Object => arguments.GetRawText(), _ => null });
    }

    private static Tokens? TokensOf(JsonElement usage) => usage.ValueKind is not JsonValueKind.Object ? null
        : new(Number(usage, "prompt_tokens"u8), Number(Of(usage, "prompt_tokens_details"u8), "cached_tokens"u8), 0, Number(usage, "completion_tokens"u8));

    private static JsonElement Of(JsonElement holder, ReadOnlySpan<byte> name) => holder.ValueKind is JsonValueKind.Object && holder.TryGetProperty(name, out var held) ? held : default;

    private static string? Text(JsonElement holder, ReadOnlySpan<byte> name) => Of(holder, name) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;

    private static long Number(JsonElement holder, ReadOnlySpan<byte> name) => Of(holder, name) is { ValueKind: JsonValueKind.Number } number ? number.GetInt64() : 0;
}
