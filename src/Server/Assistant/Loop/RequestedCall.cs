using Microsoft.Extensions.AI;

namespace Jarvis.Server.Assistant.Loop;

/// <summary>A call of a provider's response, as it is shown and sent to the safety gate.</summary>
internal sealed record RequestedCall(FunctionCallContent Call, bool HasDuplicateId, bool ExceedsLimit)
{
    /// <summary>The provider's calls that this job replaces. It has the id of the first one. Empty for other calls.</summary>
    public IReadOnlyList<FunctionCallContent> Steps { get; init; } = [];
}
