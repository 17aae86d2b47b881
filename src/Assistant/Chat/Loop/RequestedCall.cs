using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>A call of a provider's response, as it is shown and sent to the safety gate.</summary>
internal sealed record RequestedCall(FunctionCallContent Call, bool HasDuplicateId, bool ExceedsLimit)
{
    /// <summary>The provider's calls that this job replaces. It has the id of the first one. Empty for other calls.</summary>
    public IReadOnlyList<FunctionCallContent> Steps { get; init; } = [];

    /// <summary>
    /// Whether this is a job that needs no approval. It is shown only if it outlasts the answer. Otherwise, its steps are.
    /// </summary>
    public bool StartsAtOnce { get; init; }

    /// <summary>Whether a dry run has shown that the gate refuses the call, whatever the earlier calls do.</summary>
    public bool IsRefused { get; init; }
}
