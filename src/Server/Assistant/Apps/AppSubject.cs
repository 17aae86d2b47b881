using Jarvis.Server.Apps;
using Jarvis.Server.Apps.Alerts;

namespace Jarvis.Server.Assistant.Apps;

/// <summary>The app that a message is about.</summary>
/// <param name="Name">The name, title or Compose name that the user gave.</param>
/// <param name="Guest">The guest that holds the app.</param>
/// <param name="Named">The apps that have this name.</param>
/// <param name="Members">Those apps, and the other containers of a Compose project with this name.</param>
internal sealed record AppSubject(
    string Name,
    CurrentGuestApps Guest,
    IReadOnlyList<CurrentApp> Named,
    IReadOnlyList<CurrentApp> Members
)
{
    public IReadOnlyList<CurrentApp> Broken { get; } =
    [.. Members.Where(app => AppProblemRules.FindKind(Guest, app) is not null)];

    /// <summary>The member whose log is of most interest.</summary>
    public CurrentApp Focus => Broken.Concat(Named.OrderBy(app => app.Address is null)).First();

    public static AppSubject Find(string name, CurrentGuestApps guest) =>
        new(name, guest, AppLookup.Find(guest.Apps, name), AppLookup.FindWithProject(guest.Apps, name));

    /// <summary>Returns the app's name, or its ID if the name is not safe or not unique in the guest.</summary>
    public string GetArgument(CurrentApp app) =>
        AppText.IsSafeName(app.App.Name) && AppLookup.Find(Guest.Apps, app.App.Name).Count == 1
            ? app.App.Name
            : app.Item.Id;
}
