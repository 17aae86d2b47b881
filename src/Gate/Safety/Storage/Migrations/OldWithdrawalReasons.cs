namespace Jarvis.Safety;

/// <summary>
/// The reasons that mark a withdrawal in the audit rows of release 0.4.0 and earlier. An audit row cannot be rewritten, so
/// these texts never change.
/// </summary>
internal static class OldWithdrawalReasons
{
    public static bool Contains(string? reason) =>
        reason
            is "the request was withdrawn"
                or "the assistant withdrew its request"
                or "the user's role or scope was changed";
}
