namespace Jarvis.Server.Apps;

internal readonly record struct AppUpdate(AppUpdateStatus Status, string? Note = null);

/// <summary>Answers whether an app has an update. It is asked for every listed app, so it answers from memory.</summary>
internal interface IAppUpdateSource
{
    AppUpdate GetUpdate(string cluster, GuestApp app);

    /// <summary>Returns when the app's registry last answered, or null if it was not asked.</summary>
    DateTimeOffset? GetCheckTime(GuestApp app);
}
