using Jarvis.Safety;

namespace Jarvis.Platform.Core;

/// <summary>Refusals that a job treats differently from those that an earlier step may resolve.</summary>
internal static class StateErrors
{
    /// <summary>The call's result already holds. A job skips the step.</summary>
    public static WrongStateException AlreadyDone(string message, string? argument = null) =>
        Create(StateErrorKind.AlreadyDone, message, argument);

    /// <summary>No step can remove the cause. A job is refused before its approval.</summary>
    public static WrongStateException Permanent(string message, string? argument = null) =>
        Create(StateErrorKind.Permanent, message, argument);

    /// <summary>Only a <c>proxmox_change</c> step can remove the cause. A job without one is refused before its approval.</summary>
    public static WrongStateException MissingSetting(string message, string? argument = null) =>
        Create(StateErrorKind.MissingSetting, message, argument);

    private static WrongStateException Create(StateErrorKind kind, string message, string? argument) =>
        argument is null ? new(message) { Kind = kind } : new(message, argument) { Kind = kind };
}
