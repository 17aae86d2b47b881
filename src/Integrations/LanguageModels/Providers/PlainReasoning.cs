using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// Unsigned reasoning that an OpenAI-compatible server streamed in a field of its own. It is sent back in the same
/// field, because servers ignore or reject the other name.
/// </summary>
internal static class PlainReasoning
{
    /// <summary>The field of DeepSeek, Kimi, Qwen and llama.cpp.</summary>
    public const string ContentField = "reasoning_content";

    /// <summary>For a message without reasoning, if the server requires the field. Kimi rejects an empty string.</summary>
    public const string Placeholder = " ";

    private const string FieldKey = "reasoning_field";

    /// <summary>The known fields, in order of preference. Ollama, vLLM and OpenRouter use <c>reasoning</c>.</summary>
    public static IReadOnlyList<string> Fields { get; } = [ContentField, "reasoning"];

    public static TextReasoningContent Create(string text, string field) =>
        new(text) { AdditionalProperties = new() { [FieldKey] = field } };

    /// <summary>Returns null if the reasoning did not arrive in such a field.</summary>
    public static string? GetField(TextReasoningContent reasoning) =>
        reasoning.AdditionalProperties?.GetValueOrDefault(FieldKey)?.ToString();
}
