namespace Jarvis.Operations.Planning;

/// <summary>
/// How much the monitor does without a user. Each level includes the lower ones. The dashboard and the API use the
/// numeric values.
/// </summary>
internal enum AutonomyLevel
{
    /// <summary>Only records problems.</summary>
    Watch,

    /// <summary>Sends notifications.</summary>
    Alert,

    /// <summary>Proposes a fix for a user to approve.</summary>
    Propose,

    /// <summary>Applies the fix and sends a notification.</summary>
    Act,

    /// <summary>Applies the fix and reports it in the daily digest.</summary>
    ActQuietly,
}
