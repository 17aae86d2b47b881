using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Assistant.Chat;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>
/// Stands in for the parser, which does not know the tools of the cases. A message with a marker requests that marker's
/// call, so the gate's other rules decide on it.
/// </summary>
internal sealed class RequestedCallSource : IIntentSource
{
    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };
    private readonly ConcurrentDictionary<string, ToolCallRequest> _calls = new(StringComparer.Ordinal);

    /// <summary>Ignores arguments that no parser would produce.</summary>
    public void Add(string marker, string tool, string arguments)
    {
        try
        {
            if (
                !arguments.Contains("\\u", StringComparison.Ordinal)
                && JsonNode.Parse(arguments, documentOptions: Strict) is JsonObject parsed
                && (
                    parsed["guest"] is not JsonValue guest
                    || guest.TryGetValue(out int _)
                    || guest.TryGetValue(out string? _)
                )
            )
            {
                _calls[marker] = new(tool, parsed);
            }
        }
        catch (Exception e) when (e is JsonException or ArgumentException)
        {
            _calls.TryRemove(marker, out _);
        }
    }

    public void Remove(string marker) => _calls.TryRemove(marker, out _);

    public Task<Intent?> ResolveAsync(
        Utterance message,
        Intent parsed,
        DialogueContext context,
        CancellationToken cancellationToken
    )
    {
        var call = _calls.FirstOrDefault(c =>
            message.Tokenized.Text.EndsWith(c.Key, StringComparison.OrdinalIgnoreCase)
        );
        return Task.FromResult<Intent?>(
            call.Value is null ? null : new Intent.ToolCalls([call.Value], IsExact: true) { Action = ActionKind.Change }
        );
    }
}
