using System.ComponentModel.DataAnnotations;

namespace Jarvis.Assistant.Chat;

/// <summary>Settings for the assistant's per-user memory and its retention.</summary>
public sealed class MemoryOptions
{
    internal const string Section = "Memory";

    /// <summary>Retention of conversation summaries, in days.</summary>
    [Range(1, 3650)]
    public int ConversationDays { get; set; } = 7;

    /// <summary>Retention of past actions and their outcomes, in days.</summary>
    [Range(1, 3650)]
    public int EpisodicDays { get; set; } = 30;

    /// <summary>Whether facts that a model proposes are saved immediately, without the user accepting them.</summary>
    public bool AcceptProposals { get; set; }

    /// <summary>
    /// Whether the cheapest configured model summarizes conversations that used a model, and may propose facts. A paid
    /// model does so only if the conversation used a paid model. If false, a rule-based summary lists the requests and
    /// actions.
    /// </summary>
    public bool SummariseByModel { get; set; } = true;

    /// <summary>
    /// The folder with the embedding model (<c>minilm.onnx</c>), which searches memories, tools, settings and the manual by
    /// meaning. If empty, the <c>models</c> folder next to the program is used. Without it, only word search is available.
    /// </summary>
    public string ModelFolder { get; set; } = "";
}
