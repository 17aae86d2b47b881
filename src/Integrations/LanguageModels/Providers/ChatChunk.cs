namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// The non-text content of a stream chunk. A token count with zero input reports only the output tokens.
/// </summary>
internal sealed record ChatChunk(IReadOnlyList<ChatChunkCall> Calls, string? Finish, TokenCounts? Tokens);

/// <summary>A fragment of a tool call. The index identifies the call that it belongs to.</summary>
internal readonly record struct ChatChunkCall(int Index, string? Id, string? Name, string? Arguments)
{
    /// <summary>Provider data that is stored with the call and sent back with it.</summary>
    public KeyValuePair<string, string>? Extra { get; init; }
}
