using System.Text.Json.Nodes;
using Jarvis.Maintenance.Apps;

namespace Jarvis.Assistant.Chat;

/// <summary>The app that a message is about.</summary>
/// <param name="Name">The name, title or Compose name that the user gave.</param>
/// <param name="Guest">The guest that holds the app.</param>
internal sealed record AppSubject(string Name, CurrentGuestApps Guest)
{
    /// <summary>The apps that have this name.</summary>
    public IReadOnlyList<CurrentApp> Named { get; } = AppLookup.Find(Guest.Apps, Name);

    /// <summary>The broken ones among those apps and the other containers of a Compose project with this name.</summary>
    public IReadOnlyList<CurrentApp> Broken { get; } =
    [.. AppLookup.FindWithProject(Guest.Apps, Name).Where(app => AppProblemRules.FindKind(Guest, app) is not null)];

    /// <summary>Returns the names, titles and Compose names of the apps.</summary>
    public static IEnumerable<string> ListSpellings(IEnumerable<CurrentGuestApps> guests)
    {
        var apps = guests.SelectMany(guest => guest.Apps).ToList();
        return apps.SelectMany(app => new[] { app.Item.Name, app.Item.Project, app.App.Container?.Compose?.Service })
            .OfType<string>()
            .Where(AppText.IsSafeName)
            .Concat(apps.Select(app => AppCatalog.Find(app.App)?.Title).OfType<string>());
    }

    /// <summary>A guest, node, node service or storage keeps its name, and no app takes over a word such as "everything".</summary>
    public static bool HasOtherMeaning(Utterance name) =>
        name.NamedResources.Any(resource => resource.Length == name.Tokenized.Words.Count)
        || name.Tokenized.Words.All(Vocabulary.IsCoreWord)
        || name.Tokenized.Words.All(Vocabulary.IsService);

    /// <summary>Returns the app of the previous call, which "it" refers to, and removes all guests but its own.</summary>
    public static string? FindPrevious(DialogueContext context, List<CurrentGuestApps> guests)
    {
        if (context.Previous?.Requests is not [{ Arguments: var last }, ..] || last["app"] is not { } app)
        {
            return null;
        }

        var (cluster, guest) = (last["cluster"]?.ToString(), last["guest"]?.ToString());
        guests.RemoveAll(g => cluster is not null && g.Cluster.Key != cluster);
        guests.RemoveAll(g => guest is not null && g.Guest.Name != guest && $"{g.Guest.Vmid}" != guest);
        return app.ToString();
    }

    /// <summary>It quotes only the user's own words, so it needs no tags for untrusted text.</summary>
    public static string CreateHint(string name, CurrentGuestApps host) =>
        $"# App in the question (from the server)\n\"{name}\" is an app inside {host.Guest.DisplayName} in the cluster with "
        + $"key {host.Cluster.Key}. Do not restart that guest for it. Use get_apps, get_app_logs and restart_app with the "
        + $"arguments app and guest, and {host.Guest.Ref} as the target of a diagnosis.";

    public JsonObject CreateArguments(string? app) =>
        TargetArguments.Create(("app", app), ("guest", Guest.Guest.Vmid), ("cluster", Guest.Cluster.Key));

    /// <summary>Returns the app's name, or its ID if the name is not safe or not unique in the guest.</summary>
    public string GetArgument(CurrentApp app) =>
        AppText.IsSafeName(app.App.Name) && AppLookup.Find(Guest.Apps, app.App.Name).Count == 1
            ? app.App.Name
            : app.Item.Id;
}
