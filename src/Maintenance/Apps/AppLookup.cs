using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Apps;

/// <summary>Finds discovered apps by the name that a user or a model gives.</summary>
internal static class AppLookup
{
    private const int MaxCandidates = 10;

    /// <summary>Returns the matches of the first rule that has any: ID, name, name in any case, title, Compose name.</summary>
    public static IReadOnlyList<CurrentApp> Find(IReadOnlyList<CurrentApp> apps, string text)
    {
        Func<CurrentApp, bool>[] rules =
        [
            app => app.Item.Id == text,
            app => app.Item.Name == text,
            app => Is(app.Item.Name),
            app => Is(app.Item.Title),
            app => Is(app.App.Container?.Compose?.Service) || Is(app.Item.Project) || Is(app.App.Service?.Name),
        ];
        return rules.Select(rule => apps.Where(rule).ToList()).FirstOrDefault(matches => matches.Count > 0) ?? [];

        bool Is(string? name) => string.Equals(name, text, StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Returns the matches, followed by the other containers of a Compose project with that name.</summary>
    public static IReadOnlyList<CurrentApp> FindWithProject(IReadOnlyList<CurrentApp> apps, string text) =>
        [
            .. Find(apps, text)
                .Union(apps.Where(app => string.Equals(app.Item.Project, text, StringComparison.OrdinalIgnoreCase))),
        ];

    /// <exception cref="WrongStateException">No app or several apps match.</exception>
    public static CurrentApp FindOne(IReadOnlyList<CurrentApp> apps, string text)
    {
        var matches = Find(apps, text);
        if (matches.Count == 1)
        {
            return matches[0];
        }

        // The IDs hold no free text from a guest.
        var candidates = NameList.Format(
            [.. matches.Select(app => $"{app.Item.Id} in {app.Guest.DisplayName}")],
            MaxCandidates
        );
        var name = PlainText.Shown(text, 100);
        throw new WrongStateException(
            matches.Count == 0
                ? $"No app named “{name}” has been discovered. Check the list of apps."
                : $"Several apps match “{name}”: {candidates}. Specify the guest or the app's ID.",
            "app"
        );
    }
}
