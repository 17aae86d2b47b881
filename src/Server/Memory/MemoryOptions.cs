using System.ComponentModel.DataAnnotations;

namespace Jarvis.Server.Memory;

/// <summary>What the assistant remembers of each person, and for how long.</summary>
public sealed class MemoryOptions
{
    internal const string Section = "Memory";

    /// <summary>Days that the summary of a conversation is kept.</summary>
    [Range(1, 3650)]
    public int ConversationDays { get; set; } = 7;

    /// <summary>Days that is kept what was done and what came of it.</summary>
    [Range(1, 3650)]
    public int EpisodicDays { get; set; } = 30;

    /// <summary>Facts that a model proposes are remembered at once, without being accepted by their person.</summary>
    public bool AcceptProposals { get; set; }

    /// <summary>Conversations in which a model spoke are put in short by the cheapest one that is set up (one that costs money only where such a one spoke), which may also propose facts;
    /// otherwise code notes what was asked and done.</summary>
    public bool SummariseByModel { get; set; } = true;

    /// <summary>Folder with the weights of the sentence encoder, by which memories are found by their meaning; <c>models</c> beside the program when
    /// empty. Without them they are found by their words alone.</summary>
    public string ModelFolder { get; set; } = "";
}
