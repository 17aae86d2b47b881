namespace Jarvis.Platform.Events;

internal static class UserEventExtensions
{
    /// <summary>Records a user's action, such as a sign-in or a change of settings, in the event log.</summary>
    public static void PostUserEvent(
        this EventLog events,
        string type,
        Severity severity,
        string? actor,
        string summary
    ) =>
        events.TryPost(
            new()
            {
                Type = type,
                Severity = severity,
                Source = Source.User,
                Actor = actor,
                Summary = summary,
            }
        );
}
