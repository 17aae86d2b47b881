using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Chat;

/// <summary>How long an answer waits for an action before the action continues in the background.</summary>
internal sealed record ActionWaits
{
    /// <summary>Shared by all actions of one model response. Leaves time to answer within two seconds.</summary>
    public TimeSpan Interactive { get; init; } = TimeSpan.FromSeconds(1.5);

    /// <summary>Per action, for a client that receives one JSON response and does not see later messages.</summary>
    public TimeSpan SingleResponse { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Per <see cref="ToolTraits.Foreground">foreground call</see>.</summary>
    public TimeSpan Foreground { get; init; } = TimeSpan.FromSeconds(60);
}
