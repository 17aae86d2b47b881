using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Accumulates the non-text parts of a streamed response: tool calls, finish reason and token counts.
/// </summary>
internal sealed partial class ChatChunkAccumulator
{
    private const int MaxIdLength = 64;
    private const int MaxCalls = 32;
    private readonly List<PartialCall> _calls = [];
    private readonly Dictionary<long, PartialCall> _callsByIndex = [];

    /// <summary>The finish reason from the provider. Null means that the response was interrupted.</summary>
    public ChatFinishReason? Finish { get; private set; }

    public TokenCounts? Tokens { get; private set; }

    public void Add(ChatChunk chunk)
    {
        foreach (var call in chunk.Calls)
        {
            StartOrContinueCall(call.Index, call.Id, call.Name);
            _callsByIndex[call.Index].Json.Append(call.Arguments);
            _callsByIndex[call.Index].Extra ??= call.Extra;
        }

        // Some servers send an empty finish reason with every chunk.
        if (chunk.Finish is { Length: > 0 } finish)
        {
            Finish = ParseFinishReason(finish);
        }

        if (chunk.Tokens is { } reported)
        {
            Tokens =
                reported.Input == 0 && Tokens is { } previous ? previous with { Output = reported.Output } : reported;
        }
    }

    /// <summary>Starts a call, or continues the call at the same index if the id is not new.</summary>
    private void StartOrContinueCall(long index, string? id, string? name)
    {
        if (_callsByIndex.TryGetValue(index, out var existing) && (string.IsNullOrEmpty(id) || id == existing.Id))
        {
            if (existing.Name.Length == 0)
            {
                existing.Name = name ?? "";
            }

            return;
        }

        _calls.Add(_callsByIndex[index] = new(id ?? "") { Name = name ?? "" });
    }

    /// <summary>Maps a vendor's finish reason to a standard one. An unknown reason is kept as is.</summary>
    private static ChatFinishReason ParseFinishReason(string reason) =>
        reason switch
        {
            "end_turn" or "stop_sequence" or "stop" or "STOP" => ChatFinishReason.Stop,
            "tool_use" or "tool_calls" or "function_call" => ChatFinishReason.ToolCalls,
            "max_tokens" or "max_output_tokens" or "MAX_TOKENS" or "length" or "model_context_window_exceeded" =>
                ChatFinishReason.Length,
            "refusal" or "content_filter" or "SAFETY" or "PROHIBITED_CONTENT" or "RECITATION" =>
                ChatFinishReason.ContentFilter,
            _ => new(
                reason.Length is > 0 and <= MaxIdLength && !InvalidIdCharacter.IsMatch(reason) ? reason : "unknown"
            ),
        };

    /// <summary>
    /// Returns the calls in order. Ids and names are sanitized so that every provider API accepts them, and ids are
    /// made unique.
    /// </summary>
    public IEnumerable<AIContent> BuildCalls(IList<AITool> declared)
    {
        if (_calls.Count == 0)
        {
            yield break;
        }

        var duplicateIds = _calls
            .Where(c => c.Id.Length > 0)
            .GroupBy(c => c.Id)
            .Where(g => g.Count() > 1)
            .Select(g => g.Key)
            .ToHashSet();
        var truncationError =
            Finish != ChatFinishReason.Stop && Finish != ChatFinishReason.ToolCalls
                ? $"The answer ended ({Finish}) before its calls were complete."
                : null;
        var usedIds = new HashSet<string>();
        foreach (var (i, call) in _calls.Index())
        {
            var id =
                InvalidIdCharacter.IsMatch(call.Id) || call.Id.Length is 0 or > MaxIdLength || !usedIds.Add(call.Id)
                    ? $"call_{Guid.NewGuid():N}"
                    : call.Id;
            var name = InvalidIdCharacter.Replace(call.Name, "_");
            if (name.Length is 0 or > MaxIdLength)
            {
                name = name.Length == 0 ? "_" : name[..MaxIdLength];
            }

            var error = truncationError
                ?? i switch
                {
                    >= MaxCalls => $"The response contains more than {MaxCalls} tool calls.",
                    _ when duplicateIds.Contains(call.Id) => "Two calls have the same id.",
                    _ => null,
                };
            var json = call.Json.Length == 0 ? "{}" : call.Json.ToString();
            var content =
                error is null && !DispatchDeclaration.IsCallable(declared, call.Name)
                    ? RawArguments.CreateUndeclaredCall(id, name, json)
                    : RawArguments.CreateCall(id, name, json, error);
            if (call.Extra is { } extra)
            {
                (content.AdditionalProperties ??= [])[extra.Key] = extra.Value;
            }

            yield return content;
        }
    }

    [GeneratedRegex("[^A-Za-z0-9_-]")]
    private static partial Regex InvalidIdCharacter { get; }

    private sealed class PartialCall(string id)
    {
        public string Id => id;

        public string Name { get; set; } = "";

        public StringBuilder Json { get; } = new();

        public KeyValuePair<string, string>? Extra { get; set; }
    }
}
