namespace Jarvis.Safety;

/// <summary>The state of the kill switch, with the user who last changed it and when.</summary>
public sealed record KillState(bool Active, string By, DateTimeOffset At)
{
    internal static KillState Unreadable { get; } = new(true, "unreadable", default);

    internal static KillState Off { get; } = new(false, "", default);
}
