using System.Collections.Immutable;
using Jarvis.Simulator.Faults;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Engine;

/// <summary>The versions of the apps on a guest's disk. Every image and community script has one newer version.</summary>
/// <param name="MovedTags">The tags that point to the newer image.</param>
/// <param name="Updated">The apps that run their newer version.</param>
/// <param name="Broken">The apps that no longer start since their update.</param>
internal sealed record AppVersions(
    ImmutableHashSet<string> MovedTags,
    ImmutableHashSet<string> Updated,
    ImmutableHashSet<string> Broken
)
{
    public static AppVersions Initial { get; } = new([], [], []);

    /// <summary>The text from which the newer image's ID and digest are derived.</summary>
    public static string GetNewerBuild(string image) => $"{image} newer";
}

/// <summary>Simulates Compose, the community scripts' update command, and the script that runs them detached.</summary>
internal sealed class GuestAppUpdates(VirtualCluster cluster, VirtualGuest guest)
{
    private static readonly (int Exit, string Out, string Err) Success = (0, "", "");

    /// <summary>Returns null for any other command.</summary>
    public (int Exit, string Out, string Err)? Run(IReadOnlyList<string> command, string input) =>
        command switch
        {
            ["sh", "-s", "--", var action, var id, ..]
                when input.Contains("# jarvis-detached ", StringComparison.Ordinal) => RunDetached(
                action,
                id,
                [.. command.Skip(6)]
            ),
            ["sh", "-c", var script, _, _, var project, ..]
                when script.Contains("# jarvis-compose ", StringComparison.Ordinal) => RunCompose(
                project,
                [.. command.Skip(7)]
            ),
            ["ls", "-1dL", "--", ..] => FindFault("app-compose-files-missing") is null
                ? (0, string.Concat(command.Skip(3).Select(path => $"{path}\n")), "")
                : (2, "", "ls: No such file or directory\n"),
            ["docker" or "podman", "image", "inspect", "--format", "{{.ID}}", "--", var tag] => (
                0,
                $"sha256:{GetImageId(tag)}\n",
                ""
            ),
            ["docker" or "podman", "image", "inspect", ..] => Success,
            ["docker" or "podman", "tag", "--", var id, var tag] => Tag(tag, isNewer: id != AppReportWriter.Hash(tag)),
            ["podman", "pull", .., var tag] => Pull([tag]),
            ["env", .., "/usr/bin/update"] => RunScript(),
            _ => null,
        };

    private Fault? FindFault(string kind) =>
        cluster.Faults.OfKind(kind).FirstOrDefault(fault => FaultKind.FindGuest(cluster, fault.Target) == guest);

    private string GetImageId(string tag) =>
        AppReportWriter.Hash(guest.AppVersions.MovedTags.Contains(tag) ? AppVersions.GetNewerBuild(tag) : tag);

    private (int Exit, string Out, string Err) RunDetached(string action, string id, IReadOnlyList<string> command)
    {
        switch (action)
        {
            case "start":
                var (exit, output, errors) = new GuestShell(cluster, guest).Run(command, "");
                guest.DetachedCommands[id] = (exit, output + errors);
                return Success;
            case "status":
                var isKnown = guest.DetachedCommands.TryGetValue(id, out var result);
                return (0, isKnown ? FormattableString.Invariant($"exited {result.Exit}\n{result.Out}") : "lost\n", "");
            default:
                guest.DetachedCommands.Remove(id);
                return Success;
        }
    }

    private (int Exit, string Out, string Err) RunCompose(string project, string[] arguments)
    {
        var apps = guest
            .Apps.Where(app => app.Project == project && arguments.Contains(app.Service ?? app.Name))
            .ToList();
        if (arguments.Contains("pull"))
        {
            return Pull(apps.ConvertAll(app => app.Image!));
        }

        if (arguments.Contains("--dry-run"))
        {
            var action = FindFault("app-compose-changed") is null ? "Running" : "Recreate";
            return (0, "", string.Concat(apps.Select(app => $" Container {app.Name} {action} \n")));
        }

        if (arguments.Contains("up"))
        {
            apps.FindAll(app => guest.AppVersions.MovedTags.Contains(app.Image!)).ForEach(Update);
        }

        return Success;
    }

    /// <summary>With a dead repository, the last image fails.</summary>
    private (int Exit, string Out, string Err) Pull(List<string> tags)
    {
        var fails = FindFault("guest-dead-repository") is not null;
        foreach (var tag in tags.SkipLast(fails ? 1 : 0))
        {
            Tag(tag, isNewer: true);
        }

        return fails ? (1, "", "Error response from daemon: no such host\n") : Success;
    }

    private (int Exit, string Out, string Err) Tag(string tag, bool isNewer)
    {
        var tags = guest.AppVersions.MovedTags;
        guest.AppVersions = guest.AppVersions with { MovedTags = isNewer ? tags.Add(tag) : tags.Remove(tag) };
        return Success;
    }

    private (int Exit, string Out, string Err) RunScript()
    {
        if (guest.Apps.FirstOrDefault(app => app.Script is not null) is not { } scripted)
        {
            return (127, "", "sh: 1: /usr/bin/update: not found\n");
        }

        if (FindFault("guest-dead-repository") is not null)
        {
            return (0, "", "curl: (6) Could not resolve host\n");
        }

        if (FindFault("app-script-exit") is { } fault)
        {
            return ((int)FaultKind.GetNumber(fault, "code", 1), "The update did not run.\n", "");
        }

        Update(scripted);
        return (0, "Updated successfully!\n", "");
    }

    private void Update(AppSpec app)
    {
        var versions = guest.AppVersions;
        guest.AppRestarts[app.Name] = cluster.Now;
        guest.AppVersions = versions with
        {
            Updated = versions.Updated.Add(app.Name),
            Broken = FindFault("guest-bad-upgrade") is null ? versions.Broken : versions.Broken.Add(app.Name),
        };
    }
}
